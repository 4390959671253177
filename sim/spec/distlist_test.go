package spec

import (
	"slices"
	"strings"
	"testing"
)

// distLists maps lists of distributions to their values, separated by |.
var distLists = map[string]string{
	"1ms,2ms":                                "1ms|2ms",
	"1ms, 2ms":                               "1ms|2ms",
	"exp:1ms,exp:2ms":                        "exp:1ms|exp:2ms",
	"lognormal:5ms,0.3":                      "lognormal:5ms,0.3",
	"lognormal:5ms,0.3,lognormal:1ms,0.5":    "lognormal:5ms,0.3|lognormal:1ms,0.5",
	"1ms,uniform:1ms,3ms, 4ms":               "1ms|uniform:1ms,3ms|4ms",
	"empirical:1ms*9,2ms,3ms":                "empirical:1ms*9,2ms,3ms",
	"empirical:1ms,2ms,empirical:3ms,4ms":    "empirical:1ms,2ms|empirical:3ms,4ms",
	"5ms,empirical:1ms,2ms,exp:3ms":          "5ms|empirical:1ms,2ms|exp:3ms",
	"uniform:1ms,2ms,lognormal:1ms,1, 500ms": "uniform:1ms,2ms|lognormal:1ms,1|500ms",
}

func TestListsOfDistributions(t *testing.T) {
	names := []string{"workload-param.op-think", "workload-param.write-think"}
	for _, f := range Fields() {
		if f.takesDists() {
			names = append(names, f.Name)
		}
	}
	for _, name := range names {
		for text, want := range distLists { // order: each is checked alone
			setting, param, isParam := strings.Cut(name, ".")
			flag, yaml := text, setting+": "
			if isParam {
				flag, yaml = param+"="+text, setting+":\n  "+param+": "
			}
			specs := []*Spec{New(), New(), New()}
			for i, err := range []error{
				specs[0].Add(setting, flag),
				specs[1].Load("a.yaml", []byte(yaml+text)),
				specs[2].Load("a.yaml", []byte(yaml+"["+text+"]")),
			} {
				if got := strings.Join(specs[i].given[name].values, "|"); err != nil || got != want || specs[i].Notes() != nil {
					t.Errorf("%s %s, form %d: got %s, %v, notes %q; want %s", name, text, i, got, err, specs[i].Notes(), want)
				}
			}
		}
	}
}

func TestDoubtfulListsOfDistributions(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{"fsync", "exp:1ms,2ms", "read as 2 values (exp:1ms and 2ms), where 2ms is a constant"},
		{"fsync", "uniform:1ms,2ms,3ms", "read as 2 values (uniform:1ms,2ms and 3ms), where 3ms is a constant"},
		{"fsync", "0,5ms", "not as 0.5ms"},
		{"fsync", "1,5ms", "did you mean 1.5ms?"},
		{"fsync", "1ms,1000us", "is given twice"},
		{"fsync", "1ms,,2ms", "is not allowed"},
		{"fsync", "lognormal:1ms,2ms", `sigma "2ms"`},
		{"fsync", "uniform:1ms,exp:2ms", "1 arguments, want 2"},
		{"workload-param", "op-think=1ms,soon", `workload-param op-think: distribution "soon"`},
	} {
		s := New()
		err := s.Add(c.name, c.text)
		got := strings.Join(s.Notes(), "\n")
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s %s: got %q, want %q", c.name, c.text, got, c.want)
		}
	}
}

// A constant after an empirical distribution must not become one of its values when the spec is
// printed, or rebuilt from Texts as a link is.
func TestListOfDistributionsRoundTrips(t *testing.T) {
	s, printed, linked := New(), New(), New()
	for _, text := range []string{"lan,empirical:1ms,2ms", "3ms,three-zones"} {
		if err := s.Add("network", text); err != nil {
			t.Fatal(err)
		}
	}
	if err := printed.Load("a.yaml", []byte(s.YAML())); err != nil {
		t.Fatal(err)
	}
	for _, text := range s.Texts("network") {
		if err := linked.Add("network", text); err != nil {
			t.Fatal(err)
		}
	}
	want := []string{"lan", "empirical:1ms,2ms", "3ms", "three-zones"}
	if !slices.Equal(printed.Texts("network"), want) || !slices.Equal(linked.Texts("network"), want) {
		t.Errorf("printed %q, linked %q, want %q", printed.Texts("network"), linked.Texts("network"), want)
	}
}
