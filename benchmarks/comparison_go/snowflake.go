package main

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"net/http"
)

// snowflake is a minimal client for the protocol of Snowflake's drivers.
type snowflake struct {
	URL, CA     string
	Login       map[string]string
	client      http.Client
	token       string
	credentials string // digest of the password
}

// row has the cells of a result by column name.
type row map[string]string

// A status holds only the main columns of SHOW.
var statusColumns = []string{
	"created_on", "name", "database_name", "schema_name", "kind", "comment", "owner", "retention_time", "cluster_by",
	"change_tracking", "enable_schema_evolution", "is_secure", "text", "next_value", "interval", "ordered", "type",
	"allowed_values", "privilege", "granted_on", "granted_to", "grantee_name", "grant_option", "granted_by",
}

func (r row) showOutput() map[string]string {
	kept := map[string]string{}
	for _, column := range statusColumns {
		if r[column] != "" {
			kept[column] = r[column]
		}
	}
	return kept
}

type answer struct {
	Success bool
	Message string
	Data    struct {
		Token   string
		RowType []struct{ Name string }
		RowSet  [][]string
	}
}

func (s *snowflake) logIn() error {
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(s.CA))
	s.client.Transport = &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, MaxIdleConnsPerHost: 30}
	got, err := s.post("/session/v1/login-request", map[string]any{"data": s.Login})
	s.token, s.credentials = got.Data.Token, digest([]byte(s.Login["PASSWORD"]))
	return err
}

func (s *snowflake) query(statement string) ([]row, error) {
	got, err := s.post("/queries/v1/query-request", map[string]any{"sqlText": statement})
	var rows []row
	for _, cells := range got.Data.RowSet {
		each := make(row, len(cells))
		for place, column := range got.Data.RowType {
			each[column.Name] = cells[place]
		}
		rows = append(rows, each)
	}
	return rows, err
}

func (s *snowflake) post(path string, body any) (got answer, err error) {
	text, err := json.Marshal(body)
	if err != nil {
		return got, err
	}
	request, err := http.NewRequest(http.MethodPost, s.URL+path, bytes.NewReader(text))
	if err != nil {
		return got, err
	}
	request.Header.Set("Authorization", fmt.Sprintf("Snowflake Token=%q", s.token))
	response, err := s.client.Do(request)
	if err != nil {
		return got, err
	}
	defer response.Body.Close()
	if err = json.NewDecoder(response.Body).Decode(&got); err == nil && !got.Success {
		err = fmt.Errorf("%s: %s", path, got.Message)
	}
	return got, err
}
