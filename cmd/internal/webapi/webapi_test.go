package webapi

import (
	"context"
	"errors"
	"testing"
)

func TestServe(t *testing.T) {
	type row struct {
		Cells []int `json:"cells"`
	}
	type table struct {
		Rows  []row    `json:"rows"`
		Notes []string `json:"notes"`
	}
	methods := []Method{NewMethod("table", func(_ context.Context, params struct{ Rows int }, _ Progress) (*table, error) {
		if params.Rows < 0 {
			return nil, errors.New("rows: want at least 0")
		}
		return &table{Rows: make([]row, params.Rows)}, nil
	})}
	for _, c := range []struct{ request, want string }{
		{`{"method":"table","params":{"rows":1}}`, `{"result":{"rows":[{"cells":[]}],"notes":[]}}`},
		{`{"method":"table","params":{"rows":-1}}`, `{"error":"rows: want at least 0"}`},
		{`{"method":"chair","params":{}}`, `{"error":"request: method \"chair\" does not exist"}`},
	} {
		if got := Serve(t.Context(), methods, c.request, nil); got != c.want {
			t.Errorf("%s:\ngot  %s\nwant %s", c.request, got, c.want)
		}
	}
}
