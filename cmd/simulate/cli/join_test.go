package cli

import (
	"strings"
	"testing"

	"interleave/sim"
)

// Without a key, the command ends before it connects.
func TestJoinAdvertisesOnlyAHost(t *testing.T) {
	for want, hosts := range map[string][]string{
		"key: missing": {"node-1.example", "192.0.2.1", "2001:db8::1"},
		"advertise: ":  {"node1:7001", "0.0.0.0", "::", "192.0.2.0/24", "a,b"},
	} {
		for _, host := range hosts {
			if _, errs, _ := command(sim.Run, "", "join", "127.0.0.1:0", "--advertise", host); !strings.Contains(errs, want) {
				t.Errorf("%s: want %q in %s", host, want, errs)
			}
		}
	}
}
