//go:build unix

package main

import (
	"strings"
	"testing"
	"time"
)

func samples(megabytes int64, seconds ...int) []sample {
	var all []sample
	for _, s := range seconds {
		all = append(all, sample{cpu: time.Duration(s) * time.Second, peakBytes: megabytes * 1e6})
	}
	return all
}

func TestTable(t *testing.T) {
	rows := []row{
		{benchmark{name: "small"}, [sides][]sample{samples(100, 6, 8, 3), samples(25, 2, 4, 2)}},
		{benchmark{name: "large", reference: "small"}, [sides][]sample{{{cpu: time.Minute, timedOut: true}}, samples(50, 22)}},
		{benchmark{name: "broken"}, [sides][]sample{nil, {{cpu: time.Second, failed: true}}}},
		{benchmark{name: "2pl", perMessage: true}, [sides][]sample{nil, {{cpu: time.Second, peakBytes: 1e7, messages: 100}}}},
		{benchmark{name: "chatty", reference: "2pl", perMessage: true}, [sides][]sample{nil, {{cpu: 6 * time.Second, peakBytes: 2e7, messages: 400}}}},
	}
	got := header("v1")
	for _, r := range rows {
		got += r.String() + "\n"
	}
	got += relativeCosts(rows)
	const want = `
                              v1       working tree            ratio
benchmark           CPU     peak       CPU     peak    speed    peak  range
small            6.00 s   100 MB    2.00 s    25 MB    2.00×   0.25×  1.50–3.00
large            > 60 s            22.00 s    50 MB
broken          not run             failed
2pl             not run             1.00 s    10 MB
chatty          not run             6.00 s    20 MB

cost relative to another benchmark
large                                11.0×    2.00×  of small
chatty                                1.5×    2.00×  of 2pl, per message
`
	if "\n"+got != want {
		t.Errorf("got\n%swant%s", got, want)
	}
}

// The benchmarks and the profile use settings that still exist.
func TestSettingsAreValid(t *testing.T) {
	t.Chdir("../..")
	all := profiledFlags
	for _, b := range benchmarks {
		settings, _, _ := strings.Cut(b.flags, " --subject-to") // a flag of tune
		settings, _, _ = strings.Cut(settings, " --until")
		all = append(all, settings)
	}
	for _, flags := range all {
		if runs, err := expand(flags); err != nil || len(runs) == 0 {
			t.Errorf("%s: %d runs, %v", flags, len(runs), err)
		}
	}
}
