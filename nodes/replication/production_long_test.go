//go:build long

package replication

import (
	"fmt"
	"io"
	"math"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"interleave/internal/kernel/rng"
)

// This file runs hashicorp/raft as a server does: with its default configuration, its own NetworkTransport, its own
// timers, and a store that blocks. It shares no code with the hosting that it checks. Only the clock is virtual. The
// library's selects and timeouts are random, and its goroutines race within an instant, so the results vary by a few percent.

// delays draws from a distribution, for any goroutine.
type delays struct {
	dist rng.Dist
	n    atomic.Uint64
}

func (d *delays) next() time.Duration { return d.dist.At(rng.Hash(1, d.n.Add(1))) }

type delayedBytes struct {
	data []byte
	at   time.Time
}

// delayedConn is one end of a connection whose bytes arrive in order, after a delay.
type delayedConn struct {
	net.Conn
	latency *delays
	in, out chan delayedBytes
	rest    []byte
	closed  chan struct{}
	close   func()
}

func (c *delayedConn) Write(b []byte) (int, error) {
	c.out <- delayedBytes{slices.Clone(b), time.Now().Add(c.latency.next())}
	return len(b), nil
}

func (c *delayedConn) Read(b []byte) (int, error) {
	if len(c.rest) == 0 {
		select {
		case s := <-c.in:
			time.Sleep(time.Until(s.at))
			c.rest = s.data
		case <-c.closed:
			return 0, io.EOF
		}
	}
	n := copy(b, c.rest)
	c.rest = c.rest[n:]
	return n, nil
}

func (c *delayedConn) Close() error {
	c.close()
	return nil
}

// delayedNetwork connects listeners by their addresses.
type delayedNetwork struct {
	latency   delays
	listeners map[raft.ServerAddress]*delayedListener
}

type delayedListener struct {
	network  *delayedNetwork
	addr     raft.ServerAddress
	accepted chan net.Conn
	closed   chan struct{}
}

func (l *delayedListener) Dial(to raft.ServerAddress, _ time.Duration) (net.Conn, error) {
	there, back, closed := make(chan delayedBytes, 1024), make(chan delayedBytes, 1024), make(chan struct{})
	closeOnce := sync.OnceFunc(func() { close(closed) })
	latency := &l.network.latency
	l.network.listeners[to].accepted <- &delayedConn{latency: latency, in: there, out: back, closed: closed, close: closeOnce}
	return &delayedConn{latency: latency, in: back, out: there, closed: closed, close: closeOnce}, nil
}

func (l *delayedListener) Accept() (net.Conn, error) {
	select {
	case c := <-l.accepted:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *delayedListener) Close() error {
	close(l.closed)
	return nil
}

func (l *delayedListener) Addr() net.Addr { return &net.UnixAddr{Name: string(l.addr)} }

func (*delayedConn) RemoteAddr() net.Addr { return &net.UnixAddr{} }

// sharedDisk is a node's disk with group commit.
type sharedDisk chan chan struct{}

func (d sharedDisk) serve(syncs *delays) {
	for first := range d {
		writes := []chan struct{}{first}
		for len(d) > 0 {
			writes = append(writes, <-d)
		}
		time.Sleep(syncs.next())
		// The next sync covers those that have waited, and not those that this one wakes.
		for _, w := range writes {
			time.AfterFunc(1, func() { close(w) })
		}
	}
}

type blockingStore struct {
	*raft.InmemStore
	disk sharedDisk
}

func (s blockingStore) StoreLogs(logs []*raft.Log) error {
	synced := make(chan struct{})
	s.disk <- synced
	<-synced
	return s.InmemStore.StoreLogs(logs)
}

type emptyFSM struct{ raft.FSM }

func (emptyFSM) Apply(*raft.Log) any { return nil }

// productionCluster has the groups of a scenario, with the replicas where the simulator puts them.
type productionCluster struct {
	leaders []*raft.Raft
	stops   []func()
}

func startProduction(t *testing.T, sc raftScenario) *productionCluster {
	c := &productionCluster{}
	network := &delayedNetwork{latency: delays{dist: sc.latency}, listeners: map[raft.ServerAddress]*delayedListener{}}
	syncs := &delays{dist: sc.sync}
	disks := make([]sharedDisk, sc.nodes)
	for n := range disks {
		disks[n] = make(sharedDisk, sc.shards)
		go disks[n].serve(syncs)
	}
	groups := make([]raft.Configuration, sc.shards)
	for s := range groups {
		for j := range sc.replicas {
			addr := raft.ServerAddress(fmt.Sprint(s, "/", j))
			network.listeners[addr] = &delayedListener{network, addr, make(chan net.Conn, 64), make(chan struct{})}
			groups[s].Servers = append(groups[s].Servers, raft.Server{ID: raft.ServerID(addr), Address: addr})
		}
	}
	placement := Config{Shards: sc.shards, Machines: sc.nodes}
	for s, group := range groups {
		for j, server := range group.Servers {
			conf := raft.DefaultConfig()
			conf.LocalID, conf.BatchApplyCh, conf.Logger = server.ID, true, hclog.NewNullLogger()
			conf.SnapshotThreshold = math.MaxUint64
			if j > 0 { // so that the first replica leads
				conf.HeartbeatTimeout, conf.ElectionTimeout = time.Hour, time.Hour
			}
			transport := raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
				Stream: network.listeners[server.Address], MaxPool: 3, MaxRPCsInFlight: sc.maxInFlight, Logger: conf.Logger,
			})
			store, snapshots := raft.NewInmemStore(), raft.NewInmemSnapshotStore()
			if err := raft.BootstrapCluster(conf, store, store, snapshots, transport, group); err != nil {
				t.Fatal(err)
			}
			r, err := raft.NewRaft(conf, emptyFSM{}, blockingStore{store, disks[placement.replicaNode(s, j)]}, store, snapshots, transport)
			if err != nil {
				t.Fatal(err)
			}
			if j == 0 {
				c.leaders = append(c.leaders, r)
			}
			c.stops = append(c.stops, func() {
				if err := r.Shutdown().Error(); err != nil {
					t.Error(err)
				}
				transport.CloseStreams()
			})
		}
	}
	c.stops = append(c.stops, func() {
		for _, d := range disks {
			close(d)
		}
		time.Sleep(time.Minute) // for the readers of the closed connections
	})
	time.Sleep(5 * time.Second) // for the elections
	return c
}

// productionLatencies runs the clients of a scenario. It returns the mean latency of a proposal and, if the scenario has a
// reader, that of a confirmation of the leadership.
func productionLatencies(t *testing.T, sc raftScenario) (write, read time.Duration) {
	synctest.Test(t, func(t *testing.T) {
		c := startProduction(t, sc)
		var issued, writeTime atomic.Int64
		var clients sync.WaitGroup
		for i := range sc.clients {
			clients.Go(func() {
				for issued.Add(1) <= int64(sc.requests) {
					begun := time.Now()
					if err := c.leaders[i%sc.shards].Apply([]byte{0}, 0).Error(); err != nil {
						t.Error(err)
					}
					writeTime.Add(int64(time.Since(begun)))
					time.Sleep(sc.think + time.Duration(i))
				}
			})
		}
		var reads time.Duration
		for ; sc.reader && issued.Load() < int64(sc.requests); reads++ {
			begun := time.Now()
			if err := c.leaders[0].VerifyLeader().Error(); err != nil {
				t.Error(err)
			}
			read += time.Since(begun)
			time.Sleep(sc.think)
		}
		clients.Wait()
		write, read = time.Duration(writeTime.Load()/int64(sc.requests)), read/max(reads, 1)
		for _, stop := range c.stops {
			stop()
		}
	})
	return write, read
}

func mean(all []time.Duration) (sum time.Duration) {
	for _, d := range all {
		sum += d
	}
	return sum / time.Duration(max(len(all), 1))
}

// The model must predict the library's mean latencies. Asynchronous writes with an unlimited pipeline must fail to
// in most of these cases, or the comparison would show nothing.
func TestModelPredictsTheLibraryInProduction(t *testing.T) {
	const ms, us, tolerance = time.Millisecond, time.Microsecond, 0.1
	cases := []struct {
		name                                string
		shards, replicas, clients, inFlight int
		latency, sync, think                time.Duration
		reader                              bool
	}{
		{"one client", 1, 3, 1, 2, 60 * us, 500 * us, 200 * us, false},
		{"one shard", 1, 3, 24, 2, 60 * us, 500 * us, ms, false},
		{"shared disks", 3, 3, 24, 2, 60 * us, 500 * us, ms, false},
		{"full batches", 1, 3, 400, 2, 60 * us, 500 * us, ms, false},
		{"long pipeline", 3, 3, 24, 128, 60 * us, 500 * us, ms, false},
		{"no pipeline", 3, 3, 24, 1, 60 * us, 500 * us, ms, false},
		{"one replica", 1, 1, 24, 2, 60 * us, 500 * us, ms, false},
		{"five replicas", 5, 5, 40, 2, 60 * us, 500 * us, ms, false},
		{"reads", 1, 3, 12, 2, 60 * us, 500 * us, ms, true},
		{"zones", 3, 3, 48, 2, ms, 500 * us, 2 * ms, false},
		{"slow disks", 3, 3, 24, 2, 12 * ms, 100 * ms, 200 * ms, false},
		{"regions", 1, 3, 24, 2, 35 * ms, 500 * us, 50 * ms, false},
		{"regions, saturated", 1, 3, 500, 2, 35 * ms, 500 * us, 50 * ms, false},
		{"regions, long pipeline", 1, 3, 500, 8, 35 * ms, 500 * us, 50 * ms, false},
		{"regions, no pipeline", 1, 3, 200, 1, 35 * ms, 500 * us, 50 * ms, false},
		{"continents, idle", 1, 3, 1, 2, 100 * ms, 500 * us, 700 * ms, false},
		{"continents, few clients", 1, 3, 4, 2, 100 * ms, 500 * us, 300 * ms, false},
		{"regions, idle, no pipeline", 1, 3, 1, 1, 20 * ms, 500 * us, 300 * ms, false},
	}
	missed := 0
	for _, c := range cases {
		sc := raftScenario{
			shards: c.shards, replicas: c.replicas, nodes: c.replicas, clients: c.clients, think: c.think, reader: c.reader, seed: 1,
			requests: min(500*c.clients, 20_000), latency: rng.Lognormal(c.latency, 0.1), sync: rng.Lognormal(c.sync, 0.3),
			blocking: true, maxInFlight: c.inFlight, quorum: true,
		}
		if c.reader { // There is one read for about ten writes, and its latency varies far more.
			sc.requests *= 20
		}
		wantWrite, wantRead := productionLatencies(t, sc)
		if c.inFlight == 1 && c.clients > 100 { // The library is not deterministic, and its runs then differ by up to 12%.
			const runs = 5
			for range runs - 1 {
				write, _ := productionLatencies(t, sc)
				wantWrite += write
			}
			wantWrite /= runs
		}
		relativeError := func(res raftResult) float64 {
			if c.reader {
				return float64(mean(res.readLatencies))/float64(wantRead) - 1
			}
			return float64(mean(res.latencies))/float64(wantWrite) - 1
		}
		model := relativeError(sc.run(t, nil))
		sc.blocking, sc.maxInFlight = false, 0
		async := relativeError(sc.run(t, nil))
		t.Logf("%-28s model %+5.1f%%, asynchronous %+5.1f%%", c.name, 100*model, 100*async)
		if math.Abs(model) > tolerance {
			t.Errorf("%s: the model's mean latency is off by %+.1f%%", c.name, 100*model)
		}
		if math.Abs(async) > tolerance {
			missed++
		}
	}
	if 2*missed < len(cases) {
		t.Errorf("asynchronous writes are wrong in only %d of %d cases", missed, len(cases))
	}
}
