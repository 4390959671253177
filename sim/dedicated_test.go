package sim_test

import (
	"slices"
	"strings"
	"testing"
)

func TestDedicatedClients(t *testing.T) {
	for settings, want := range map[string][]uint64{
		"distribution=uniform classes=scan:1:ops=2,read=1;put:8:ops=1,update=1": {1, 8},
		"distribution=uniform classes=a:1;b:2 ops=2 keys=4 fresh-keys=true":     {3, 6},
		"distribution=uniform workload=bank keys=10 workload-param=audit=0.2":   {7, 2},
		"distribution=uniform workload=smallbank":                               {2, 2, 2, 2, 1},
		"workload=tpcc workload-param=transactions=payment=2,order-status=1":    {0, 6, 3, 0, 0},
		"workload=sql sql=simple-update@1+select-only@2":                        {3, 6},
	} {
		r := runOne(t, specOf(t, strings.Fields("protocol=2pl replication=none clients=9 per-client=1 dedicated-clients=true "+settings)...)[0])
		var got []uint64
		for _, k := range r.Classes {
			got = append(got, k.Requests())
			if k.Requests() > 0 && k.Starvation.Threshold.UncontendedNS == 0 {
				t.Errorf("%s: the pilot run missed %s", settings, k.Name)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: requests by class %v, want %v", settings, got, want)
		}
	}
}
