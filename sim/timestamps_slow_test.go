//go:build slow

package sim_test

import "testing"

// If the clock skew exceeds the duration of a transaction, clients with slow clocks abort more under timestamp
// ordering. Under wait-die and wound-wait, the transactions of those clients count as older, and so win their
// conflicts. With clock-catch-up, a client advances its clock after an abort that a slow clock caused, and then does
// as well as the other clients.
func TestSlowClocksStarve(t *testing.T) {
	ratios := func(protocol string, settings ...string) (slow, fast, all float64) {
		base := []string{"protocol=" + protocol, "replication=quorum", "distribution=uniform", "keys=500", "update=0.5", "requests=2000", "timestamps=clock"}
		res := runOne(t, specOf(t, append(base, settings...)...)[0])
		mustBeOK(t, res)
		if len(res.ClientGroups) == 0 {
			return 0, 0, res.AbortRatio
		}
		return res.ClientGroups[0].AbortRatio, res.ClientGroups[3].AbortRatio, res.AbortRatio
	}
	for _, protocol := range []string{"to", "mvto"} {
		_, _, exact := ratios(protocol)
		slow, fast, all := ratios(protocol, "clock-skew=10ms")
		if slow < 2*fast || all < 1.5*exact {
			t.Errorf("%s: abort ratio %.3f of slow clocks, %.3f of fast ones; %.3f in all, without skew %.3f", protocol, slow, fast, all, exact)
		}
		slow, fast, caught := ratios(protocol, "clock-skew=10ms", "clock-catch-up=true")
		if slow > 1.5*fast+0.05 || caught > (all+exact)/2 {
			t.Errorf("%s, catching up: abort ratio %.3f of slow clocks, %.3f of fast ones; %.3f in all, before %.3f", protocol, slow, fast, caught, all)
		}
	}
	for _, protocol := range []string{"2pl-waitdie", "2pl-woundwait"} {
		if slow, fast, _ := ratios(protocol, "clock-skew=20ms"); slow > 0.9*fast {
			t.Errorf("%s: abort ratio %.3f of slow clocks, %.3f of fast ones", protocol, slow, fast)
		}
	}
}
