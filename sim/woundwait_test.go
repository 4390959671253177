package sim_test

import (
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
