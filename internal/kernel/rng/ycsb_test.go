package rng

import (
	"math"
	"slices"
	"testing"
)

// YCSB names its first two records "user" followed by these numbers.
func TestYCSBHash(t *testing.T) {
	for x, want := range []uint64{6284781860667377211, 8517097267634966620} {
		if got := ycsbHash(uint64(x)); got != want {
			t.Errorf("hash of %d is %d, want %d", x, got, want)
		}
	}
}

func TestYCSBChoosersReachEveryKey(t *testing.T) {
	for _, name := range []string{"ycsb-zipfian", "latest-exponential", "sequential"} {
		for _, n := range []int{1, 2, 3, 255, 1000} {
			c, err := NewChooser(name, uint64(n), nil)
			if err != nil {
				t.Fatal(err)
			}
			keys, err := new(Distinct).Draw(nil, c, Seed(1).Stream(name), n)
			slices.Sort(keys)
			if err != nil || len(slices.Compact(keys)) != n || keys[n-1] != uint64(n-1) {
				t.Errorf("%s over %d keys: %v, %v", name, n, keys, err)
			}
		}
	}
}

func TestLatestExponentialFollowsInserts(t *testing.T) {
	c := &latestGeometric{*NewGeometric(1000, 0.95, 0.1)}
	c.SetN(5000)
	s, recent := Seed(1).Stream("s"), 0.0
	const draws = 50_000
	for range draws {
		if k := c.Next(s); k >= 4900 && k < 5000 {
			recent++
		}
	}
	if math.Abs(recent/draws-0.95) > 0.005 {
		t.Errorf("the newest 100 keys get %.3f of the draws, want 0.95", recent/draws)
	}
}
