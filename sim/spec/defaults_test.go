package spec

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"

	"interleave/internal/base/names"
)

func TestProtocolDefaults(t *testing.T) {
	for text, want := range map[string]string{
		"protocol: calvin":                              "node",
		"protocol: aria\nworkload: tpcc":                "node",
		"protocol: 2pl":                                 "client",
		"protocol: calvin\nlogic: client":               "client",
		"protocol: calvin\nversion: 0.4.0":              "client",
		"protocol: aria\nversion: 0.4.0\nworkload: sql": "node",
	} {
		r := loaded(t, text)
		if r.Logic != want {
			t.Errorf("%q: logic %s, want %s", text, r.Logic, want)
		}
		if named := strings.Contains(r.Command(), "--logic client"); named != (want == "client" && r.Protocol != "2pl") {
			t.Errorf("%q: the command is %s", text, r.Command())
		}
		stored, _ := json.Marshal(r)
		if again := loaded(t, string(stored)); again.Identity() != r.Identity() {
			t.Errorf("%q: its JSON gives %s, want %s", text, again.Identity(), r.Identity())
		}
	}
}

// A setting that was added after version 0.5.0 must not appear in the results of commands that do not give it, unless its
// default changes those results.
func TestLaterSettingsOmitTheirDefault(t *testing.T) {
	released, err := os.ReadFile("testdata/printed/0.5.0.yaml")
	if err != nil {
		t.Fatal(err)
	}
	stored, _ := json.Marshal(loaded(t, "protocol: 2pl"))
	var settings map[string]json.RawMessage
	if err := json.Unmarshal(stored, &settings); err != nil {
		t.Fatal(err)
	}
	for name := range settings {
		if f, _ := fieldNamed(name); f.row.IfAbsent == "" && !regexp.MustCompile(`(?m)^#?`+names.Shown(name)+`:`).Match(released) {
			t.Errorf("%s is in the result of a default run: set OmitDefault in its row", name)
		}
	}
}

// admission requires logic node, which is the default only of calvin in this sweep.
func TestSettingThatNeedsAProtocolsDefault(t *testing.T) {
	s := New()
	if err := s.Load("s.yaml", []byte("protocol: [2pl, calvin]\ndistribution: uniform\nadmission: [immediate, idle-cpu]")); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	var got []string
	for _, r := range runs {
		got = append(got, r.Protocol+" "+r.Admission)
	}
	if want := "2pl immediate, calvin immediate, calvin idle-cpu"; err != nil || strings.Join(got, ", ") != want {
		t.Errorf("got %q, %v; want %s", got, err, want)
	}
}
