package process

import (
	"testing"
	"time"
)

func TestCPUTimeAdvances(t *testing.T) {
	for began, before := time.Now(), CPUTime(); CPUTime() < before+time.Millisecond; {
		if time.Since(began) > time.Minute {
			t.Fatal("the CPU time does not advance")
		}
	}
}
