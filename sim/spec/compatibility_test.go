package spec

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/parts"
)

// 2pl-basic exposes uncommitted writes, which coordinator-log cannot recover.
func TestIncompatibleParts(t *testing.T) {
	expand := func(protocols, commits string) (runs, notes []string, err error) {
		s := New()
		if err := errors.Join(s.Set("protocol", protocols), s.Set("commit", commits), s.Set("distribution", "uniform"), s.Set("seed", "1,2")); err != nil {
			t.Fatal(err)
		}
		all, err := s.Expand()
		for _, r := range all {
			if r.Seed == 1 {
				runs = append(runs, r.Protocol+" "+r.Commit)
			}
		}
		return runs, s.Notes(), err
	}

	runs, notes, err := expand("2pl,2pl-basic", "two-phase,coordinator-log")
	wantRuns := []string{"2pl two-phase", "2pl-basic two-phase", "2pl coordinator-log"}
	wantNotes := []string{"skipping commit coordinator-log with protocol 2pl-basic: it exposes uncommitted writes"}
	if err != nil || !slices.Equal(runs, wantRuns) || !slices.Equal(notes, wantNotes) {
		t.Errorf("a sweep has runs %q, notes %q and error %v: want %q and %q", runs, notes, err, wantRuns, wantNotes)
	}

	_, notes, err = expand("2pl-basic", "coordinator-log")
	const want = "commit: coordinator-log cannot be used with protocol 2pl-basic, which exposes uncommitted writes: want parallel or two-phase"
	var e *parts.IncompatibleError
	if !errors.As(err, &e) || err.Error() != want || notes != nil {
		t.Errorf("the combination alone has error %v and notes %q: want %s", err, notes, want)
	}
}

func TestRowsNameParts(t *testing.T) {
	s := New()
	if err := errors.Join(setAll(s, "protocol=2pl distribution=uniform commit=two-phase,coordinator-log", fromCaller), s.Set("rows", "Log = 2pl commit=coordinator-log")); err != nil {
		t.Fatal(err)
	}
	if runs, err := s.Expand(); err != nil || len(runs) != 1 || runs[0].Commit != "coordinator-log" {
		t.Errorf("%d runs and error %v: want only that of coordinator-log", len(runs), err)
	}
	if err := s.Set("rows", "Log = 2pl commit=log"); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Expand(); err == nil || !strings.HasPrefix(err.Error(), `rows: Log: commit: "log" is unknown`) {
		t.Errorf("an unknown commit protocol has the error %v", err)
	}
}
