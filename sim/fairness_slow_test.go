//go:build slow

package sim_test

import "testing"

// Below capacity, only repeated aborts make a request late, so most late requests must count as starved.
func TestOCCStarvesInOpenLoopsAndWithThinkTimes(t *testing.T) {
	for _, load := range []string{"rate=600 clients=300", "think=300ms clients=200"} {
		if r := skewed(t, "protocol=occ "+load+steadyLengths); 2*r.StarvedCount <= r.Starvation.Late {
			t.Errorf("%s: %d starved, %+v", load, r.StarvedCount, r.Starvation)
		}
	}
}

func TestFaultsDoNotHideStarvation(t *testing.T) {
	r := runWith(t, withDefaults("protocol=occ replication=raft duration=3s fault=loss=0.001:all@0s+3s"+shortAndLong)...)
	if share, _ := r.Measure("long", "starved"); share < 0.05 {
		t.Errorf("%v of the long requests starved", share)
	}
}
