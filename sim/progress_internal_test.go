package sim

import (
	"testing"

	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// One abort for each of 100 buffered requests is no livelock, although each of the two clients has had 50.
func TestBufferedRequestsAreNotRestarting(t *testing.T) {
	s := &spec.Run{Protocol: "2pl", Clients: 2, Retry: client.RetryFixed, RetryBuffer: 50}
	p := progressMonitor{spec: s, faults: &faults{spec: s}}
	p.abortsSince.Add(txnproto.NoWait, 100)
	if p.restarting(make([]client.OpenRequest, 100)) {
		t.Error("the requests count as restarting")
	}
}
