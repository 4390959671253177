package quantity

import (
	"strings"
	"testing"
)

func TestDownAndUp(t *testing.T) {
	for value, want := range map[string]string{
		"24": "6 96", "2": "1 8", "0.5": "0.125 2", "3µs": "750ns 12µs", "exp:20µs": "exp:5µs exp:80µs",
		"lognormal:500µs,0.3": "lognormal:125µs,0.3 lognormal:2ms,0.3", "uniform:1ms,3ms": "uniform:250µs,750µs uniform:4ms,12ms",
		"empirical:4ms,8ms*3": "empirical:1ms,2ms*3 empirical:16ms,32ms*3", "1000h": "250h 1000h",
		"0": "", "0s": "", "lan": "",
	} {
		if got := strings.Join(DownAndUp(value, !strings.Contains(value, "."), 4), " "); got != want {
			t.Errorf("%s: got %q, want %q", value, got, want)
		}
	}
}

func TestBetween(t *testing.T) {
	for _, c := range []struct {
		from, to string
		whole    bool
		want     string
	}{
		{"1", "16", true, "2 4 8"},
		{"16", "1", true, "8 4 2"},
		{"1", "3", true, "2"},
		{"3", "4", true, ""},
		{"0", "1", false, "0.25 0.5 0.75"},
		{"0s", "exp:4ms", false, "exp:1ms exp:2ms exp:3ms"},
		{"4ms", "0s", false, "3ms 2ms 1ms"},
		{"1ms", "16", false, ""},
	} {
		from, _ := Parse(c.from, c.whole)
		to, _ := Parse(c.to, c.whole)
		if got := strings.Join(Between(from, to, 3), " "); got != c.want {
			t.Errorf("%s to %s: got %q, want %q", c.from, c.to, got, c.want)
		}
	}
}
