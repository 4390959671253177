package charts

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestFileNames(t *testing.T) {
	cases := []struct{ of, under, want string }{
		{"New_Order", "zipfian keys, theta 0.8", "latency-new-order-zipfian-keys-theta-0.8"},
		{"calvin 500µs", "fsync 20µs", "latency-calvin-500-s-fsync-20-s"},
		{"короткие", "", "latency-короткие"},
		{"a b", "", "latency-a-b"},
		{"a-b", "", "latency-a-b_2"},
		{"A", "B", "latency-a-b_3"},
		{"a-b_2", "", "latency-a-b-2"},
		{"\u00e9", "", "latency-\u00e9"},
		{"e\u0301", "", "latency-\u00e9_2"},
		{"σ", "", "latency-σ"},
		{"ς", "", "latency-ς_2"},
		{"/", "", "latency"},
		{"🙂", "", "latency_2"},
	}
	var all []Chart
	for _, c := range cases {
		all = append(all, Chart{Kind: "latency", Of: c.of, Under: c.under})
	}
	countDuplicates(all)
	for i, c := range cases {
		if got := all[i].FileName(); got != c.want {
			t.Errorf("%q, %q: got %q, want %q", c.of, c.under, got, c.want)
		}
	}
	long := func(end string) string {
		return (&Chart{Kind: "latency", Of: strings.Repeat("長", 200) + end}).FileName()
	}
	if a, b := long("a"), long("b"); a == b || len(a) > 140 || !utf8.ValidString(a) {
		t.Errorf("long names: %q and %q", a, b)
	}
}
