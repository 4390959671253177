package sim_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/workloads"
)

// TestWritePathLatency counts the message delays of a transaction that accesses four rows. An operation at a shard
// takes 2 delays, the commit request with its reply takes 2, and a round of votes takes 2. No log is replicated.
func TestWritePathLatency(t *testing.T) {
	const (
		delay     = 10 * time.Millisecond
		oneShard  = "shards=1 machines=1 replicas=1 "
		twoShards = "shards=2 machines=2 replicas=1 workload-param=txn-shards=2 "
	)
	for _, c := range []struct {
		settings            string
		immediate, buffered int
	}{
		{oneShard + "update=1", 4*2 + 2, 2},
		{oneShard + "rmw=1", 8*2 + 2, 4*2 + 2},
		{oneShard + "insert=1", 4*2 + 2, 4*2 + 2}, // an insert still needs a round trip to check for a duplicate
		{twoShards + "update=1", 4*2 + 2 + 2, 2 + 2},
		{twoShards + "rmw=1", 8*2 + 2 + 2, 4*2 + 2 + 2},
		{twoShards + "rmw=1 pipeline=true", 2*2 + 2 + 2, 2 + 2 + 2},
	} {
		for i, want := range []int{c.immediate, c.buffered} {
			r := runWith(t, strings.Fields(c.settings+" protocol=occ write-path="+writePaths[i]+
				" clients=1 requests=5 ops=4 read=0 distribution=uniform network=10ms fsync=0s cpu-op=0s cpu-commit=0s cpu-check=0s cpu-message=0s cpu-apply=0s cpu-step=0s")...)
			mustBeOK(t, r)
			if got := time.Duration(r.Latency.MeanNS); got.Round(delay/10) != time.Duration(want)*delay {
				t.Errorf("latency %v, want %d delays: %s", got, want, r.Command)
			}
		}
	}
}

var writePaths = []string{"immediate", "buffered"}

// seenByPrograms collects the results that the programs of the workload random-programs have read.
var seenByPrograms []string

func init() {
	workloads.Register(workloads.Info{Name: "random-programs", Help: "for tests"}, func(txnproto.Params, int) (txnproto.Workload, error) {
		return &workloads.FuncWorkload{Keys: 6, Bytes: 10, Body: randomProgram}, nil
	})
}

// randomProgram uses every kind of step on a few keys.
func randomProgram(tx *workloads.Tx) error {
	const keys = 10
	random := tx.Rand()
	see := func(what string, rows ...txnproto.Row) {
		for _, r := range rows {
			what += fmt.Sprintf(" %d=%d,%t,%t", r.Key, r.Value, r.Exists, r.Own)
		}
		seenByPrograms = append(seenByPrograms, what)
	}
	tx.Savepoint(1)
	for range 12 {
		switch k := txnproto.Key(random.Uint64n(keys)); random.Uint64n(9) {
		case 0:
			tx.Savepoint(1)
		case 1:
			tx.RollbackTo(1)
		case 2:
			r := tx.Try(txnproto.Op{Kind: txnproto.Insert, Key: k, Value: 7})
			see("insert "+r.Refused.String(), r.Row)
		case 3, 4:
			limit := random.Uint64n(4)
			rows := slices.Clone(tx.Run(txnproto.Op{Kind: txnproto.Scan, Key: k / 2, End: keys, Limit: uint32(limit)}).Rows)
			if rows = slices.DeleteFunc(rows, func(r txnproto.Row) bool { return !r.Exists }); limit > 0 {
				rows = rows[:min(len(rows), int(limit))]
			}
			see("scan", rows...)
		case 5:
			see("batch", tx.Do(randomRowOp(random, k), randomRowOp(random, k/2), randomRowOp(random, k))...)
		default:
			see("row", tx.Run(randomRowOp(random, k)).Row)
		}
	}
	return nil
}

func randomRowOp(random *rng.Stream, k txnproto.Key) txnproto.Op {
	kinds := []txnproto.OpKind{txnproto.Read, txnproto.ReadForUpdate, txnproto.Write, txnproto.Modify, txnproto.Delete}
	return txnproto.Op{Kind: kinds[random.Uint64n(uint64(len(kinds)))], Key: k, Value: txnproto.Value(random.Uint64n(100))}
}

// A single client's programs get the same results with immediate and with buffered writes.
func TestBufferedWritesAreInvisible(t *testing.T) {
	for _, settings := range []string{"protocol=occ shards=1", "protocol=2pl pipeline=true", "protocol=rc timestamps=oracle logic=node"} {
		var seen [2][]string
		for i, path := range writePaths {
			seenByPrograms = nil
			mustBeOK(t, runWith(t, strings.Fields(settings+" workload=random-programs clients=1 per-client=100 write-path="+path)...))
			// Compare only the last 500 results, because earlier results may come from the pilot run.
			seen[i] = seenByPrograms[len(seenByPrograms)-500:]
		}
		for i := range seen[0] {
			if seen[0][i] != seen[1][i] {
				t.Fatalf("%s: result %d is %q with immediate writes and %q with buffered ones", settings, i, seen[0][i], seen[1][i])
			}
		}
	}
}
