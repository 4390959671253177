package spec

import (
	"encoding/json"
	"errors"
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

func TestDefaultBackoffMaxAdmitsAnyBackoff(t *testing.T) {
	for _, c := range []struct{ file, flag, value, want string }{
		{"", "backoff", "10ms,100ms,200ms", "10ms-100ms 100ms-1s 200ms-2s"},
		{"version: 0.11.0", "backoff", "10ms,100ms,200ms", "10ms-100ms 100ms-100ms 200ms-200ms"},
		{"", "network", "three-zones,five-regions", "1ms-100ms 1ms-3s"},
		{"version: 0.11.0", "network", "five-regions", "1ms-100ms"},
		{"backoff: 2s", "retry", "fixed", "2s-100ms"},
		{"retry: adaptive", "backoff", "2s", "2s-20s"},
		{"backoff-max: 1s", "backoff", "200ms", "200ms-1s"},
		{"retry: fixed\nbackoff: 2s", "retry", "exponential", "1ms-100ms"},
	} {
		s := New()
		if err := errors.Join(s.Load("file", []byte("protocol: occ\ndistribution: uniform\n"+c.file)), s.Set(c.flag, c.value)); err != nil {
			t.Fatal(err)
		}
		runs, err := s.Expand()
		var got []string
		for _, r := range runs {
			got = append(got, r.Get("backoff")+"-"+r.Get("backoff-max"))
		}
		if err != nil || strings.Join(got, " ") != c.want {
			t.Errorf("%+v: got %q, %v", c, got, err)
		}
	}
}
