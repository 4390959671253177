package quantity

import (
	"strings"
	"testing"
)

func TestCommas(t *testing.T) {
	for _, c := range []struct{ text, readings, repairs, distributed string }{
		{"1500", "", "", ""},
		{"1,500ms", "1500ms|1.500ms", "1500ms|1.500ms", ""},
		{"0,8, 1,2", "0.8, 1.2", "0.8, 1.2", ""},
		{"10,20ms", "", "", "10ms|20ms"},
		{"2,5%", "2.5%", "2.5%", "2%|5%"},
		{"p99 < 1,5ms", "", "p99 < 1.5ms", "p99 < 1ms|p99 < 5ms"},
		{"surge=2,3:clients", "", "", "surge=2:clients|surge=3:clients"},
	} {
		values, _ := Distribute(c.text)
		got := [3]string{strings.Join(Readings(c.text), "|"), strings.Join(Repairs(c.text), "|"), strings.Join(values, "|")}
		if want := [3]string{c.readings, c.repairs, c.distributed}; got != want {
			t.Errorf("%s: got %q, want %q", c.text, got, want)
		}
	}
}
