package sim_test

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads"
)

// benchRun simulates the given number of requests. It reports the requests per second of real time, including setup
// and checks.
func benchRun(b *testing.B, requests int, settings ...string) *reports.Result {
	b.Helper()
	s := spec.New()
	settings = append(settings, "requests", strconv.Itoa(requests))
	for i := 0; i < len(settings); i += 2 {
		if err := s.Set(settings[i], settings[i+1]); err != nil {
			b.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		b.Fatal(err)
	}
	b.ResetTimer()
	res, err := sim.Run(context.Background(), runs[0], sim.Options{Wall: true})
	if err != nil {
		b.Fatal(err)
	}
	b.StopTimer()
	if res.Verdict != reports.VerdictOK {
		b.Fatalf("verdict %s: %s", res.Verdict, res.Why)
	}
	b.ReportMetric(res.Wall.RequestsPS, "requests/s")
	b.ReportMetric(float64(res.Wall.Events)/float64(requests), "events/request")
	return res
}

const leastRequests = 20_000

// BenchmarkQuorum measures the simulator's speed on the quorum model. The workload is YCSB with ten
// operations, half of them updates, on a million uniformly chosen keys.
//
//	go test ./sim -run '^$' -bench Quorum -benchtime 300000x
func BenchmarkQuorum(b *testing.B) {
	for _, protocol := range []string{"2pl", "to", "occ"} {
		for _, clients := range []string{"24", "100"} {
			for _, check := range []string{"true", "false"} {
				b.Run(protocol+"/clients="+clients+"/check="+check, func(b *testing.B) {
					benchRun(b, max(b.N, leastRequests), "protocol", protocol, "replication", "quorum", "distribution", "uniform",
						"keys", "1000000", "ops", "10", "update", "0.5", "clients", clients, "check", check)
				})
			}
		}
	}
}

// BenchmarkSkew measures runs with heavy skew and saturated CPUs. Janus should take at most five times as long as 2pl, at any length.
//
//	go test ./sim -run '^$' -bench Skew -benchtime 100000x
func BenchmarkSkew(b *testing.B) {
	for _, protocol := range []string{"2pl", "janus"} {
		b.Run(protocol, func(b *testing.B) { benchRun(b, max(b.N, leastRequests), "protocol", protocol, "theta", "0.99") })
	}
}

// BenchmarkHotRow measures runs in which all clients access one row, with five requests for each client. Each iteration
// is one run. If events/request stays the same with more clients, so should requests/s.
//
//	go test ./sim -run '^$' -bench HotRow/postgres -benchtime 5x
func BenchmarkHotRow(b *testing.B) {
	variants := [][]string{{"protocol=2pl", "param=2pl.detect=probe"}, {"protocol=innodb", "param=innodb.server=mysql"}}
	for _, name := range builtinProtocols() {
		variants = append(variants, []string{"protocol=" + name})
	}
	for _, variant := range variants {
		_, name, _ := strings.Cut(variant[len(variant)-1], "=")
		for _, mix := range []string{"update=1", "update=0.5"} {
			for _, clients := range []int{100, 1000} {
				b.Run(fmt.Sprintf("%s/%s/clients=%d", name, mix, clients), func(b *testing.B) {
					benchHotRow(b, clients, append([]string{mix}, variant...))
				})
			}
		}
	}
}

func benchHotRow(b *testing.B, clients int, settings []string) {
	requests := 5 * clients
	run := specOf(b, append(settings, "replication=quorum", "distribution=uniform", "keys=1", "ops=1", "warmup=0s",
		"clients="+strconv.Itoa(clients), "requests="+strconv.Itoa(requests))...)[0]
	for b.Loop() {
		res, err := sim.Run(context.Background(), run, sim.Options{Wall: true})
		if err != nil {
			b.Fatal(err)
		}
		b.ReportMetric(float64(res.Wall.Events)/float64(requests), "events/request")
	}
	b.ReportMetric(float64(b.N*requests)/b.Elapsed().Seconds(), "requests/s")
}

// BenchmarkGrid measures the short runs of a sweep over six protocols, thirteen skews and seven numbers of
// clients. Each iteration is one run, and the runs are sampled evenly from the grid.
//
//	go test ./sim -run '^$' -bench Grid -benchtime 182x
func BenchmarkGrid(b *testing.B) {
	runs := specOf(b, "replication=quorum", "protocol=2pl,to,occ,si,mvto,silo", "distribution=zipfian",
		"theta=0..1.2:0.1", "clients=4,8,16,32,64,128,256", "requests=2000", "warmup=100ms")
	const step = 5 // coprime with 546, the number of runs, so that the iterations visit every run
	b.ResetTimer()
	for i := range b.N {
		if _, err := sim.Run(context.Background(), runs[i*step%len(runs)], sim.Options{}); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkRaft measures the time that hashicorp/raft takes for each log entry.
//
//	go test ./sim -run '^$' -bench Raft -benchtime 10000x
func BenchmarkRaft(b *testing.B) {
	for _, clients := range []string{"24", "100"} {
		b.Run("clients="+clients, func(b *testing.B) {
			requests := max(b.N, 2000)
			res := benchRun(b, requests, "protocol", "2pl", "replication", "raft", "distribution", "uniform",
				"keys", "1000000", "ops", "10", "update", "0.5", "clients", clients)
			b.ReportMetric(res.Wall.EntriesPS, "entries/s")
			b.ReportMetric(float64(res.Resources.LogEntries)/float64(requests), "entries/request")
		})
	}
}

// BenchmarkManyClients measures the time and memory of a run with 100,000 clients.
//
//	go test ./sim -run '^$' -bench ManyClients -benchtime 1x
func BenchmarkManyClients(b *testing.B) {
	res := benchRun(b, max(b.N, 200_000), "protocol", "2pl", "replication", "quorum", "distribution", "uniform",
		"keys", "10000000", "ops", "10", "update", "0.5", "clients", "100000", "think", "exp:10s")
	b.ReportMetric(float64(res.Wall.HeapBytes)/(1<<20), "heap-MB")
}

// nativeTPCB is pgbench's tpcb-like transaction at scale 50, written in Go. It updates three rows, reads
// one and inserts one.
const nativeTPCB = "native-tpcb"

func init() {
	const branches, accounts = 50, 100_000
	workloads.Register(workloads.Info{Name: nativeTPCB, Help: "for a benchmark"}, func(txnproto.Params, int) (txnproto.Workload, error) {
		return &workloads.FuncWorkload{
			Keys: branches * (accounts + 11), Bytes: 100,
			Body: func(tx *workloads.Tx) error {
				s := tx.Rand()
				branch, delta := s.Uint64n(branches), txnproto.Value(s.Uint64n(10_001))-5000
				account := txnproto.Key(branches*11 + s.Uint64n(branches*accounts))
				add := func(k txnproto.Key) {
					tx.Talk() // one message per statement, as in the SQL workload
					row := tx.Run(txnproto.Op{Kind: txnproto.ReadForUpdate, Key: k}).Row
					tx.Write(k, row.Value+delta)
				}
				add(account)
				tx.Talk()
				tx.Read(account)
				add(txnproto.Key(branches + s.Uint64n(branches*10)))
				add(txnproto.Key(branch))
				tx.Talk()
				tx.Run(txnproto.Op{Kind: txnproto.Insert, Key: 1<<40 | txnproto.Key(s.Uint64()>>24), Value: delta})
				tx.Talk() // the round trip for the COMMIT statement
				return nil
			},
		}, nil
	})
}

// BenchmarkSQL measures the overhead of SQL, by comparing pgbench's built-in script with the same
// transaction written in Go.
//
//	go test ./sim -run '^$' -bench SQL -benchtime 100000x
func BenchmarkSQL(b *testing.B) {
	for _, c := range []struct {
		name     string
		settings []string
	}{
		{"native", []string{"workload", nativeTPCB, "shards", "1", "machines", "1", "replication", "none", "logic", "node"}},
		{"sql", []string{"sql", "tpcb-like", "scale", "50"}},
	} {
		b.Run(c.name, func(b *testing.B) {
			benchRun(b, max(b.N, leastRequests), append(c.settings, "protocol", "2pl", "clients", "24")...)
		})
	}
}

// BenchmarkTPCC measures TPC-C on a small database, and on a large one of which the run touches few rows.
//
//	go test ./sim -run '^$' -bench TPCC -benchtime 24000x
func BenchmarkTPCC(b *testing.B) {
	for _, c := range []struct{ warehouses, clients string }{{"4", "40"}, {"1200", "600"}} {
		b.Run("warehouses="+c.warehouses, func(b *testing.B) {
			benchRun(b, max(b.N, leastRequests), "protocol", "2pl", "workload", "tpcc",
				"workload-param", "warehouses="+c.warehouses, "clients", c.clients)
		})
	}
}
