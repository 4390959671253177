//go:build unix

package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/shell"
)

func samples(megabytes int64, seconds ...int) []sample {
	var all []sample
	for _, s := range seconds {
		all = append(all, sample{cpu: time.Duration(s) * time.Second, peakBytes: megabytes * 1e6})
	}
	return all
}

func TestRows(t *testing.T) {
	own := [inputs][]sample{samples(25, 2, 4, 2), samples(50, 22, 40, 24)}
	for want, all := range map[string][sides][inputs][]sample{
		"2.00 s | 24.00 s | 11.0× | 2.0× | 0.50×, 1.00× |": {own, {samples(1, 6, 8, 3), own[large]}},
		"2.00 s | 24.00 s | 11.0× | 2.0× |  |":             {own},
		"2.00 s | > 60 s | – | – | 1.00×, – |":             {{samples(1, 2), {{cpu: time.Minute, timedOut: true}}}, {samples(1, 2), samples(1, 3)}},
	} {
		if got := (row{feature{name: "run", via: viaSite, size: 5}, all}).String(); got != "| `run` | site | 5 | "+want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestErrorOfAPageIsNoMeasurement(t *testing.T) {
	err := readResponse(strings.NewReader(`{"kind":"ready"} {"kind":"response","json":"{\"error\":\"no such link\"}"}`))
	if err == nil || err.Error() != "no such link" {
		t.Errorf("got %v, want the page's error", err)
	}
}

// The survey and the profile use settings that still exist, and stay within their limits.
func TestSettingsAreValid(t *testing.T) {
	t.Chdir("../..")
	ofCommand := regexp.MustCompile(`^(run|tune|sensitivity) | --(out|budget) \S+| --until '.*'`)
	lines := slices.Clone(profiledFlags)
	for _, f := range features() {
		for _, input := range []func(int) string{f.input, f.setup} {
			if input != nil && (f.via == viaLibrary || ofCommand.MatchString(strings.Fields(input(1))[0]+" ")) {
				lines = append(lines, input(f.size), input(growth*f.size))
			}
		}
	}
	if len(lines) < len(features()) {
		t.Errorf("only %d command lines have settings", len(lines))
	}
	for _, line := range lines {
		if runs, err := expand(shell.Split(ofCommand.ReplaceAllString(line, ""))); err != nil || len(runs) == 0 {
			t.Errorf("%.200s: %d runs, %v", line, len(runs), err)
		}
	}
}
