//go:build unix

package main

import (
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
		{benchmark{name: "large", tenTimes: "small"}, [sides][]sample{{{cpu: time.Minute, timedOut: true}}, samples(50, 22)}},
		{benchmark{name: "broken"}, [sides][]sample{nil, {{cpu: time.Second, failed: true}}}},
	}
	got := header("v1")
	for _, r := range rows {
		got += r.String() + "\n"
	}
	got += growth(rows)
	const want = `
                            v1       working tree            ratio
benchmark         CPU     peak       CPU     peak    speed    peak  speed range
small          6.00 s   100 MB    2.00 s    25 MB    2.00×   0.25×  1.50–3.00
large          > 60 s            22.00 s    50 MB
broken        not run             failed

ratio to a tenth of the size
large                              11.0×    2.00×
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
		all = append(all, b.flags)
	}
	for _, flags := range all {
		if runs, err := expand(flags); err != nil || len(runs) == 0 {
			t.Errorf("%s: %d runs, %v", flags, len(runs), err)
		}
	}
}
