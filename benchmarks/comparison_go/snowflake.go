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
	URL, CA string
	Login   map[string]string
	client  http.Client
	token   string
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
	s.token = got.Data.Token
	return err
}

// firstRow runs a statement and returns its first row, or nil.
func (s *snowflake) firstRow(statement string) (map[string]string, error) {
	got, err := s.post("/queries/v1/query-request", map[string]any{"sqlText": statement})
	if err != nil || len(got.Data.RowSet) == 0 {
		return nil, err
	}
	row := map[string]string{}
	for place, column := range got.Data.RowType {
		row[column.Name] = got.Data.RowSet[0][place]
	}
	return row, nil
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
