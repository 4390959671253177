package percentile

import (
	"math"
	"slices"
	"strings"
	"testing"
)

func TestRank(t *testing.T) {
	for _, c := range []struct {
		p       float64
		n, want uint64
	}{
		{99, 360, 357},
		{99, 100, 99},
		{99, 99, 99},
		{50, 4, 2},
		{50, 5, 3},
		{7, 100, 7},
		{99.9, 1000, 999},
		{99.9, 1001, 1000},
		{0, 5, 1},
		{100, 5, 5},
		{99.9999999, 1e18, 1e18 - 1e9},
	} {
		if got := Rank(c.p, c.n); got != c.want {
			t.Errorf("p%v of %d values has the rank %d, want %d", c.p, c.n, got, c.want)
		}
	}
}

func TestMinSamples(t *testing.T) {
	for p, want := range map[float64]uint64{50: 2, 95: 20, 5: 20, 97: 34, 99.99: 10_000, 99.9999999: 1e9} {
		if got := MinSamples(p); got != want {
			t.Errorf("p%v needs %d values, want %d", p, got, want)
		}
	}
}

func TestPrecision(t *testing.T) {
	for shift := range 63 {
		for _, v := range []int64{1<<shift - 1, 1 << shift, 1<<shift + 1, math.MaxInt64 >> shift} {
			h, err := Decode(Of(v).Encode())
			if got := h.At(50); err != nil || got < v || got-v > v/1024 {
				t.Errorf("%d is read as %d, %v", v, got, err)
			}
		}
	}
}

func TestMerge(t *testing.T) {
	h := Merge(Of(40, 10, 20), nil, Of(20, 30))
	for p, want := range map[float64]int64{20: 10, 21: 20, 60: 20, 61: 30, 100: 40} {
		if got := h.At(p); got != want {
			t.Errorf("p%v is %d, want %d", p, got, want)
		}
	}
}

// Stored results depend on this form. The numbers -3, 2 and 1 are the bytes 5, 4 and 2.
func TestEncoding(t *testing.T) {
	if got := Of(3, 3, 4).Encode(); got != "BQQC" {
		t.Errorf("encoded as %q", got)
	}
}

func TestMalformed(t *testing.T) {
	for text, want := range map[string]string{
		"BQQ":  "not base64",
		"gA==": "invalid count", // a truncated varint
		"AA==": "invalid count",
		Histogram{{0, math.MaxInt64}, {1, 1}}.Encode():           "invalid count",
		Histogram{{numBuckets, 1}}.Encode():                      "beyond",
		Histogram{{numBuckets - 1, 1}, {numBuckets, 1}}.Encode(): "beyond",
	} {
		if _, err := Decode(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(Of(0, 3, 3, 1e9, math.MaxInt64).Encode())
	f.Fuzz(func(t *testing.T, text string) {
		h, _ := Decode(text)
		if again, err := Decode(h.Encode()); err != nil || !slices.Equal(h, again) || h.At(100) < h.At(0) {
			t.Errorf("%v is read back as %v, %v", h, again, err)
		}
	})
}
