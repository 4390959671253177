package foundationdb_test

import (
	"testing"
	"time"
)

const threeZones = "network=rtt:a=0.1/1/1;b=1/0.1/1;c=1/1/0.1 leaders=a+b+c client-zones=b+c clients=4 keys=20 ops=2 think=5ms duration=1s rpc-timeout=20ms election-timeout=100ms "

// A controller is elected within two election timeouts, and misses the old machines' pings for two RPC timeouts.
// Clients ask it at least every two.
func TestRecoversInAnotherZone(t *testing.T) {
	const least, most = 130 * time.Millisecond, 320 * time.Millisecond
	for _, fault := range []string{
		"crash:zone=a@200ms", "pause:zone=a@200ms", "partition:zone=a@200ms",
		"crash:zone=a@200ms+500ms", "pause:zone=a@200ms+500ms", "partition:zone=a@200ms+500ms",
	} {
		outages := run(t, threeZones+"fault="+fault).Availability.Outages
		if len(outages) == 0 {
			t.Fatalf("%s: no outage", fault)
		}
		for i, o := range outages { // the roles move back in a second recovery
			if d := time.Duration(o.ToNS - o.FromNS); d > most || i == 0 && d < least {
				t.Errorf("%s: outages %+v, want %v to %v", fault, outages, least, most)
			}
		}
	}
}

func TestRecoveryNeedsMajorityAndOneLog(t *testing.T) {
	for more, wantRecovery := range map[string]bool{
		" service-failover=false":  false,
		" param=spread-logs=false": false,

		",crash:service=log2@300ms+600ms":              true,
		",crash:service=log2+service=log3@300ms+600ms": false,
		// The controller has moved out of the zone by then, so two of its three machines are down.
		",crash:service=controller@10ms+20ms,crash:service=controller@290ms+610ms": false,
	} {
		r := run(t, threeZones+"fault=crash:zone=a@300ms+600ms"+more)
		if got := time.Duration(r.Availability.UnavailableNS); (got < 590*time.Millisecond) != wantRecovery {
			t.Errorf("%s: unavailable for %v of a fault of 600ms", more, got)
		}
	}
}

func TestIdleSparesCauseNoRecovery(t *testing.T) {
	r := run(t, threeZones+"param=spread-logs=false fault=crash:zone=b@200ms+300ms")
	if n := r.ProtocolExtra["recoveries"]; n != 0 {
		t.Errorf("%d recoveries, want none", n)
	}
}
