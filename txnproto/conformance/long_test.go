//go:build long

package conformance

import (
	"os"
	"strconv"
	"testing"

	"interleave/internal/check/property"
	"interleave/txnproto"
)

// TestThePreventedNeverOccursSlow: a hundred thousand random transactions for each
// protocol, or as many as RANDOM_TRANSACTIONS says.
func TestThePreventedNeverOccursSlow(t *testing.T) {
	transactions := 100_000
	if s := os.Getenv("RANDOM_TRANSACTIONS"); s != "" {
		n, err := strconv.Atoi(s)
		if err != nil {
			t.Fatalf("RANDOM_TRANSACTIONS: %v", err)
		}
		transactions = n
	}
	eachSound(t, func(t *testing.T, p *txnproto.Protocol) { random(t, p, transactions, 1000) })
}

func TestExplorerHasNoFalseAlarms(t *testing.T) {
	eachSound(t, func(t *testing.T, p *txnproto.Protocol) {
		for seed := range uint64(20) {
			all, err := SearchedProperties(p, property.Search{Schedules: property.DefaultSearch.Schedules, Seed: seed})
			if err != nil {
				t.Fatal(err)
			}
			for _, searched := range all {
				if searched.Schedules == 0 || searched.Check == nil {
					continue
				}
				if f := searched.Check(); f != nil {
					t.Fatalf("seed %d: %s\n%s", seed, f.Schedule, f.Text)
				}
			}
		}
	})
}
