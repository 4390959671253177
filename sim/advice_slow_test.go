//go:build slow

package sim_test

import "testing"

func TestAdviceHelps(t *testing.T) {
	for _, a := range allAdvice {
		if a.quick != "" && !a.try(t, a.quick) {
			t.Errorf("%s does not prompt %s %q", a.quick, a.kind, a.phrase)
		}
	}
}
