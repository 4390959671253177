package realcluster_test

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"interleave/experiments/measure"
	"interleave/experiments/realcluster"
	"interleave/experiments/realcluster/node"
	"interleave/experiments/realcluster/transport"
)

// TestMain also serves as the other processes of the benchmark.
func TestMain(m *testing.M) {
	switch os.Args[0] {
	case "node":
		key := must(transport.NewKey(string(must(io.ReadAll(os.Stdin)))))
		must(0, node.Join(context.Background(), node.Options{Address: os.Args[1], Dir: os.Args[2], Key: key}))
	case "follower":
		_, self, _ := bareReplica(os.Args[1])
		fmt.Println(self.Address)
		io.Copy(io.Discard, os.Stdin)
	default:
		m.Run()
	}
}

func process(args ...string) *exec.Cmd { return &exec.Cmd{Path: must(os.Executable()), Args: args} }

const benchmarkWarmup, benchmarkWindow = 500 * time.Millisecond, 3 * time.Second

// BenchmarkAgainstBareRaft alternates single-row writes on one shard with calls of Raft.Apply on entries of the same
// size. Both have three processes. The bare group has no TLS and no state, and its callers are in the leader's process.
func BenchmarkAgainstBareRaft(b *testing.B) {
	for _, clients := range []int{1, 24, 256} {
		b.Run(fmt.Sprint("clients=", clients), func(b *testing.B) {
			c := must(realcluster.Start(b.Context(), realcluster.Options{Nodes: 3}, b.TempDir(), func(address, dir string) *exec.Cmd {
				return process("node", address, dir)
			}))
			defer c.Close(nil)
			must(0, c.Await())
			run := runOf(fmt.Sprint("protocol=2pl shards=1 ops=1 update=1 clients=", clients))
			plan, config, _ := measure.Plan(run)
			config.Warmup, config.Duration = benchmarkWarmup, benchmarkWarmup+benchmarkWindow
			const entryOverhead = 70
			var ours, bare float64
			for b.Loop() {
				ours += must(c.Run(plan, config)).Throughput
				bare += bareThroughput(b, clients, entryOverhead+must(run.Traffic().NewWorkload()).ValueBytes())
			}
			b.ReportMetric(ours/float64(b.N), "txn/s")
			b.ReportMetric(bare/float64(b.N), "bare/s")
			b.ReportMetric(ours/bare, "ratio")
		})
	}
}

type noState struct{ raft.FSM }

func (noState) Apply(*raft.Log) any { return nil }

func bareReplica(dir string) (*raft.Raft, raft.Server, io.Closer) {
	tcp := must(raft.NewTCPTransport("127.0.0.1:0", nil, 3, 10*time.Second, io.Discard))
	bolt := must(raftboltdb.NewBoltStore(filepath.Join(dir, "raft.db")))
	config := raft.DefaultConfig()
	config.LocalID, config.LogOutput = raft.ServerID(tcp.LocalAddr()), io.Discard
	config.BatchApplyCh = true
	r := must(raft.NewRaft(config, noState{}, must(raft.NewLogCache(512, bolt)), bolt, raft.NewDiscardSnapshotStore(), tcp))
	return r, raft.Server{ID: config.LocalID, Address: tcp.LocalAddr()}, bolt
}

func bareThroughput(b *testing.B, clients, entryBytes int) float64 {
	leader, self, bolt := bareReplica(b.TempDir())
	defer bolt.Close()
	defer func() { must(0, leader.Shutdown().Error()) }()
	group := raft.Configuration{Servers: []raft.Server{self}}
	for range 2 {
		follower := process("follower", b.TempDir())
		in, out := must(follower.StdinPipe()), must(follower.StdoutPipe())
		must(0, follower.Start())
		defer follower.Wait()
		defer in.Close()
		var address string
		must(fmt.Fscan(out, &address))
		group.Servers = append(group.Servers, raft.Server{ID: raft.ServerID(address), Address: raft.ServerAddress(address)})
	}
	must(0, leader.BootstrapCluster(group).Error())
	<-leader.LeaderCh()
	var applied atomic.Int64
	var running sync.WaitGroup
	began := time.Now()
	for range clients {
		running.Go(func() {
			for elapsed := time.Duration(0); elapsed < benchmarkWarmup+benchmarkWindow; elapsed = time.Since(began) {
				if elapsed > benchmarkWarmup {
					applied.Add(1)
				}
				must(0, leader.Apply(make([]byte, entryBytes), 0).Error())
			}
		})
	}
	running.Wait()
	return float64(applied.Load()) / benchmarkWindow.Seconds()
}
