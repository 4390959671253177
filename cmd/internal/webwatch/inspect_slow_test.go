//go:build slow

package webwatch

import (
	"strconv"
	"testing"

	"interleave/txnproto"
)

func TestInspectUnderEveryProtocol(t *testing.T) {
	for _, p := range txnproto.AllProtocols() {
		if p.System == nil && p.Name != "none" {
			t.Run(p.Name, func(t *testing.T) {
				t.Parallel()
				checkProtocol(t, p.Name, 3)
			})
		}
	}
}

// Few of Bamboo's waits can be shown in a schedule, and a timeline may have none. The longest waits alone gave a schedule
// for a third of these seeds.
func TestInspectUnderEarlyRelease(t *testing.T) {
	const seeds = 12
	opened := 0
	for seed := 1; seed <= seeds; seed++ {
		if fields, err := inspectAt(t, "protocol=bamboo&seed="+strconv.Itoa(seed)+contended, nil); err == nil {
			checkSchedule(t, fields)
			opened++
		}
	}
	if 4*opened < 3*seeds {
		t.Errorf("%d of %d timelines give a schedule, want three quarters", opened, seeds)
	}
}
