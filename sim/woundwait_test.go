package sim_test

import (
	"slices"
	"strings"
	"testing"
)

const oneHotRow = "replication=quorum clients=16 requests=600 warmup=100ms keys=1 ops=1 read=0 update=1 "

// With a single hot row, wound-wait must abort almost nothing. Requests reach the row nearly in order of age, so a
// requester is rarely older than the lock's holder. A holder that has prepared cannot be wounded in any case.
func TestWoundWaitOnOneRow(t *testing.T) {
	detection := runSettings(t, oneHotRow+"protocol=2pl")
	age, fifo := runSettings(t, oneHotRow+"protocol=2pl-woundwait"), runSettings(t, oneHotRow+"protocol=2pl-woundwait param=queue=fifo")
	mustBeOK(t, age)
	if age.AbortedAttempts > age.Committed/100 || age.Throughput < 0.99*detection.Throughput {
		t.Errorf("%.0f/s with aborts %v, want the %.0f/s of 2pl without any", age.Throughput, age.Aborts, detection.Throughput)
	}
	if fifo.AbortedAttempts < fifo.Committed {
		t.Errorf("queue=fifo: aborts %v, want most attempts to be wounded as they wait", fifo.Aborts)
	}
}

func TestDeparturesOfDeadlockPrevention(t *testing.T) {
	const hotRows = "replication=quorum clients=8 requests=200 keys=8 ops=4 "
	for settings, want := range map[string][]string{
		"protocol=2pl-woundwait " + hotRows:                 nil,
		"protocol=2pl-waitdie " + hotRows:                   {"older transaction waits"},
		"protocol=2pl-waitdie " + oneHotRow + "clients=2":   nil,
		"protocol=bamboo " + hotRows:                        {"first conflict", "retires every write"},
		"protocol=bamboo " + hotRows + "param=retire-ops=1": {"first conflict"},
		"protocol=bamboo " + hotRows + "clients=1":          nil,
	} {
		got := slices.DeleteFunc(runSettings(t, settings).Notes, func(note string) bool { return !strings.HasPrefix(note, "departure: ") })
		if !slices.EqualFunc(got, want, strings.Contains) {
			t.Errorf("%s: departures %q, want %q", settings, got, want)
		}
	}
}
