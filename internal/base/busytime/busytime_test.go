package busytime

import (
	"testing"
	"time"
)

func TestOnlyOwnTimeIsCharged(t *testing.T) {
	const ms = time.Millisecond
	var m Meter
	for _, c := range []struct {
		name string
		now  usage
		want time.Duration
	}{
		{"it has a CPU", usage{500 * ms, true}, 500 * ms},
		{"it has a fifth of one", usage{600 * ms, true}, 100 * ms},
		{"the sample misses its turns", usage{700 * ms, false}, 100 * ms},
		{"it starves, or is suspended", usage{700 * ms, true}, 0},
		{"it sleeps, and has a timer", usage{710 * ms, false}, 500 * ms},
		{"it polls on two CPUs", usage{1710 * ms, true}, 500 * ms},
		{"an orphan takes its time along", usage{1000 * ms, true}, 0},
	} {
		if got := m.charge(c.now, 500*ms); got != c.want {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}
