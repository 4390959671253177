package loadsearch

import (
	"slices"
	"testing"
)

func FuzzParseCondition(f *testing.F) {
	for _, text := range []string{"P99 > 50 ms", "abort ratio>10%", "“throughput < 1.5k/s”"} {
		if _, err := ParseCondition(text); err != nil {
			f.Errorf("%s: %v", text, err)
		}
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		c, err := ParseCondition(text)
		if err != nil {
			return
		}
		if again, err := ParseCondition(c.Text); err != nil || !slices.Equal(again.all, c.all) {
			t.Fatalf("%+v is read back as %+v, %v", c, again, err)
		}
	})
}
