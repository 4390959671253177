package vary

import (
	"errors"
	"slices"
	"strings"
	"testing"
)

func TestParse(t *testing.T) {
	got, err := Parse([]string{"fsync, clients", "“theta=0.5,0.9”", "priority=long=2,short=1"})
	want := []Item{{"fsync", ""}, {"clients", ""}, {"theta", "0.5,0.9"}, {"priority", "long=2,short=1"}}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
	for _, arg := range []string{"clients=", "clients,ops=3"} {
		if _, err := Parse([]string{arg}); err == nil || !strings.Contains(err.Error(), "want NAME,NAME or NAME=VALUES") {
			t.Errorf("%s: got %v", arg, err)
		}
	}
}

func TestMatch(t *testing.T) {
	known := []string{"machines", "backoff-max", "commit", "2pl.victim", "calvin.commit", "2pl-basic.victim"}
	for name, want := range map[string][]string{
		"nodes":       {"machines"},
		"Backoff_Max": {"backoff-max"},
		"victim":      {"2pl.victim", "2pl-basic.victim"},
		"2pl.victim":  {"2pl.victim"},
		"commit":      {"commit", "calvin.commit"},
	} {
		if got, err := Match(name, known); err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: got %q, %v; want %q", name, got, err, want)
		}
	}
	if _, err := Match("nodse", known); !errors.Is(err, ErrUnknown) || !strings.Contains(err.Error(), `did you mean "nodes"`) {
		t.Errorf("nodse: got %v", err)
	}
}
