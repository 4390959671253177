//go:build long

package replication

import (
	"os"
	"strconv"
	"testing"
)

// fromEnv is a number from the environment, for longer runs by hand.
func fromEnv(name string, otherwise int) int {
	if n, err := strconv.Atoi(os.Getenv(name)); err == nil {
		return n
	}
	return otherwise
}

// TestRaftRepeatsOften runs scenarios with crashes many times, with the library's
// goroutines running at once.
func TestRaftRepeatsOften(t *testing.T) {
	for name, sc := range map[string]raftScenario{"lan": lan(), "snappy": snappy()} {
		first := sc.run(t, nil).digest
		sc.shuffle = true
		for range fromEnv("RAFT_RUNS", 100) {
			if again := sc.run(t, nil).digest; again != first {
				t.Errorf("%s: digest %s, then %s", name, first, again)
			}
		}
	}
}

// TestRaftManyRandomFaults is TestRaftRandomFaults with more seeds.
func TestRaftManyRandomFaults(t *testing.T) {
	runRandomFaults(t, fromEnv("RAFT_SEED", 100), fromEnv("RAFT_RUNS", 200), false)
}

func TestRaftManyRandomFaultsWithParallelSync(t *testing.T) {
	runRandomFaults(t, fromEnv("RAFT_SEED", 100), fromEnv("RAFT_RUNS", 200), true)
}
