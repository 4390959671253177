package units

import "testing"

func TestNumbers(t *testing.T) {
	for _, c := range []struct{ got, want string }{
		{Count(0), "0"},
		{Count(999), "999"},
		{Count(1000), "1,000"},
		{Count(1234567), "1,234,567"},
		{Time(0), "0"},
		{Time(999), "999 ns"},
		{Time(1500), "1.50 µs"},
		{Time(123456789), "123 ms"},
		{Time(12_345_000_000), "12.3 s"},
		{Time(7_200_000_000_000), "2.00 h"},
		{Share(0.05), "5.0%"},
		{Share(0.5), "50%"},
		{Share(0.0001), "<0.1%"},
		{Share(0), "0%"},
		{Rate(12345.6), "12,346"},
		{Rate(99.96), "100"},
		{Rate(1.234), "1.23"},
	} {
		if c.got != c.want {
			t.Errorf("%q, want %q", c.got, c.want)
		}
	}
}
