//go:build slow

package fuzzer

import (
	"testing"

	"interleave/internal/kernel/fault"
)

func TestCasesUseEveryFaultKindAndReplication(t *testing.T) {
	seen := checkCases(t, 75)
	if !seen["deadline"] {
		t.Error("no case has a deadline")
	}
	if !seen["phases"] {
		t.Error("no case has a phase that changes a setting")
	}
	if !seen["unhealed"] {
		t.Error("no network fault or pause is left unhealed")
	}
	for _, replication := range choices("replication") {
		if !seen[replication] {
			t.Errorf("no case has replication %s", replication)
		}
	}
	for _, k := range fault.Kinds() {
		if !seen[k.Name+" fault"] {
			t.Errorf("no case has a %s", k.Name)
		}
	}
}
