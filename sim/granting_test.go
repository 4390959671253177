package sim_test

import (
	"strings"
	"testing"
)

func TestQueueReachesEveryLockManager(t *testing.T) {
	const common = "replication=none shards=1 distribution=uniform keys=12 ops=3 rmw=1 clients=12 requests=30 warmup=0s"
	for _, protocol := range strings.Fields("2pl 2pl-timeout 2pl-basic 2pl-ordered mv2pl rc si ssi") {
		settings := strings.Fields(common + " protocol=" + protocol)
		plain := runWith(t, settings...)
		for _, queue := range []string{"fifo", "age", "most-blocking"} {
			r := runWith(t, append(settings, "param=queue="+queue)...)
			if same := r.Digest == plain.Digest; same != (queue == "fifo") {
				t.Errorf("%s, queue=%s: same digest as by default: %v", protocol, queue, same)
			}
		}
	}
}

// Such commands are older than granting policies, and keep their meaning.
func TestOwnQueueOfAProtocolLeavesOthersAlone(t *testing.T) {
	for protocol, queue := range map[string]string{"2pl-waitdie": "youngest", "2pl-woundwait": "age"} {
		for _, r := range specOf(t, "protocol=2pl,"+protocol, "param=queue="+queue) {
			if given := len(r.Param) > 0; given != (r.Protocol == protocol) {
				t.Errorf("%s has the parameters %v", r.Protocol, r.Param)
			}
		}
	}
}
