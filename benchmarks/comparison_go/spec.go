package main

import (
	"slices"
	"strconv"
	"strings"
)

// spec has the fields that the benchmark sets in any kind.
type spec struct {
	Name, SchemaName         string
	DatabaseRef, SchemaRef   struct{ Name string }
	Comment, Type, Statement string
	DataRetentionTimeInDays  *int
	Increment                *int
	ClusterBy, AllowedValues []string
	Columns                  []column
	AccountRole              string
	Privileges               []string
	OnSchemaObject           struct{ ObjectName string }
}

type column struct {
	Name, Type, Default, Comment string
	Nullable                     *bool
}

// names returns the schema and the name of the object, or of the table that a grant is on.
func (s *spec) names() (schema, name string) {
	if parts := strings.Split(s.OnSchemaObject.ObjectName, "."); len(parts) == 3 {
		return parts[1], parts[2]
	}
	if s.DatabaseRef.Name != "" {
		return s.Name, s.Name // a schema
	}
	return s.SchemaName + strings.ToUpper(s.SchemaRef.Name), s.Name
}

func (s *spec) fullName() string {
	schema, name := s.names()
	return strings.TrimSpace(strconv.Quote(schema) + "." + strconv.Quote(name) + " " + s.AccountRole)
}

// matches returns whether a row of SHOW is that of the object or grant.
func (s *spec) matches(r row) bool {
	if s.AccountRole != "" {
		return r["grantee_name"] == s.AccountRole && slices.Contains(s.Privileges, r["privilege"])
	}
	return r["name"] == s.Name
}

// differences returns the fields whose observed value is not that of the spec.
func (s *spec) differences(found observation) (fields []string) {
	check := func(field string, equal bool) {
		if !equal {
			fields = append(fields, field)
		}
	}
	number := func(value *int, column string) bool { return value == nil || strconv.Itoa(*value) == found.row[column] }
	listed := func(values []string, column string) bool {
		return !slices.ContainsFunc(values, func(each string) bool { return !strings.Contains(found.row[column], each) })
	}
	check("comment", s.Comment == found.row["comment"])
	check("type", s.Type == "" || s.Type == found.row["type"])
	check("statement", strings.Contains(found.row["text"], strings.TrimSpace(s.Statement)))
	check("dataRetentionTimeInDays", number(s.DataRetentionTimeInDays, "retention_time"))
	check("increment", number(s.Increment, "interval"))
	check("clusterBy", listed(s.ClusterBy, "cluster_by"))
	check("allowedValues", listed(s.AllowedValues, "allowed_values"))
	if found.details != nil && s.Columns != nil {
		check("columns", slices.EqualFunc(s.Columns, found.details, column.equals))
	}
	return fields
}

func (c column) equals(r row) bool {
	nullable := c.Nullable == nil || *c.Nullable
	return c.Name == r["name"] && strings.HasPrefix(r["type"], c.Type) && nullable == (r["null?"] == "Y") &&
		c.Default == r["default"] && c.Comment == r["comment"]
}
