package spec

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
)

func TestSchema(t *testing.T) {
	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(Schema()))
	if err != nil {
		t.Fatal(err)
	}
	c := jsonschema.NewCompiler()
	if err := c.AddResource("spec.json", doc); err != nil {
		t.Fatal(err)
	}
	schema, err := c.Compile("spec.json")
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range mustExpand(t, "rate=5", "param=victim=oldest") {
		b, err := json.Marshal(r)
		if err != nil {
			t.Fatal(err)
		}
		v, err := jsonschema.UnmarshalJSON(bytes.NewReader(b))
		if err != nil {
			t.Fatal(err)
		}
		if err := schema.Validate(v); err != nil {
			t.Errorf("%s: %v", b, err)
		}
	}
	for _, good := range []string{
		`{}`, `{"protocol": "all"}`, `{"protocol": ["2pl", "occ"], "theta": [0, 0.5]}`, `{"protocol": "2pl,occ"}`,
		`{"think": "2ms", "param": {"2pl.victim": "oldest"}, "bandwidth": 0, "disk-bandwidth": "5MB", "duration": "1m30s"}`,
	} {
		if err := validate(t, schema, good); err != nil {
			t.Errorf("%s: %v", good, err)
		}
	}
	for _, bad := range []string{
		`{"protcol": "2pl"}`, `{"clients": 0}`, `{"clients": 1.5}`, `{"theta": -1}`, `{"protocol": "2lp"}`, `{"protocol": []}`,
		`{"jitter": 2}`, `{"check": "true"}`, `{"duration": "1"}`, `{"clients": "unlimited"}`, `{"think": "exp"}`, `[]`,
	} {
		if err := validate(t, schema, bad); err == nil {
			t.Errorf("%s is accepted", bad)
		}
	}
}

func validate(t *testing.T, s *jsonschema.Schema, text string) error {
	t.Helper()
	v, err := jsonschema.UnmarshalJSON(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return s.Validate(v)
}
