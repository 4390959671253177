package replication

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"hash"
	"io"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
	"interleave/internal/kernel/station"
	"interleave/internal/kernel/vtime"
	"interleave/nodes"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// raftScenario is a run of closed-loop clients on a replication, with faults.
type raftScenario struct {
	shards, replicas, nodes int
	clients                 int
	requests                int // after which the clients stop
	think                   time.Duration
	latency, sync           rng.Dist
	bytesPerSecond          int64   // of a disk
	bandwidth               int64   // of a link
	valuesPerEntry          int     // that an entry adds to a snapshot, of 100 bytes each
	slowFollowers           float64 // if set, factor on the sync time of all nodes but the first
	dir                     string
	seed                    rng.Seed
	snapshotEvery, trailing uint64
	election                time.Duration // ElectionMin, which the other timeouts follow; 0: the default
	shuffle                 bool          // package vtime's
	noCommitLag             bool
	faults                  []raftFault
	windows                 []faultWindow
	stopAt                  time.Duration // if set, the clients stop then and not after requests
	until                   event.Time    // run at least so long, for the faults
	parallelSync            bool
	blocking                bool // blocking log writes
	maxInFlight             int
	reader                  bool // one more client confirms the leadership of shard 0, again and again
	quorum                  bool // the model instead of hashicorp/raft
	elected                 bool // the model includes the first election
}

// raftFault crashes or restarts a node: a given one, or the one that leads or
// follows shard 0 at the time.
type raftFault struct {
	at      time.Duration
	restart bool
	node    int // >= 0: this; -1: shard 0's leader; -2: a follower; restart: -3: all that are down
}

func lan() raftScenario {
	return raftScenario{
		shards: 3, replicas: 3, nodes: 3, clients: 24, requests: 1500, seed: 7,
		think: 200 * time.Microsecond, latency: rng.Uniform(100*time.Microsecond, 400*time.Microsecond),
		sync: rng.Lognormal(150*time.Microsecond, 0.3),
	}
}

// raftResult is what a scenario came to.
type raftResult struct {
	digest        string
	latencies     []time.Duration
	readLatencies []time.Duration
	acked         int
	doubtful      int
	logged        int // entries that were applied, whether or not their leader lived to acknowledge them
	stats         nodes.ReplicationStats
	end           event.Time
	transfers     uint64 // messages of state transfer, and their answers
	transferred   int64  // bytes in those
	messages      uint64 // other than heartbeats
	changes       []leaderChange
	acks          [][]event.Time // by shard
	empty         []bool         // by node: its state machine of shard 0 was empty before Settle
}

// leaderChange is a call of Lead or, with term 0, of Lost.
type leaderChange struct {
	at          event.Time
	shard, node int
	term        uint64
}

// raftBed is a scenario under way. It is the ReplicationHost and the clients.
type raftBed struct {
	t        testing.TB
	sc       raftScenario
	loop     *event.Loop
	net      *netsim.Net
	disks    []*station.Disk
	repl     nodes.Replication
	bubble   *vtime.Bubble
	hash     hash.Hash
	machines map[[2]int]*fakeMachine
	applied  map[[2]int]uint64
	leads    []int                        // by shard: the node that leads the latest term, or -1
	terms    []uint64                     // by shard: the latest
	leading  [][]bool                     // by shard and node: between Lead and Lost
	entries  map[[2]uint64]txnproto.TxnID // by shard and index
	faults   *fault.Conditions
	down     []bool
	hNext    event.HandlerID
	hFault   event.HandlerID
	hEnd     event.HandlerID
	hRead    event.HandlerID
	clients  []fakeClient
	issued   int
	res      raftResult
	acked    [][]uint64 // by shard: entries that were acknowledged
	ended    bool
	settled  bool
	record   func(string)
}

type fakeClient struct {
	shard   txnproto.ShardID
	node    int    // where it proposed
	txn     uint64 // open request, 0: none
	at      event.Time
	pending bool // proposed, and its leader not lost
}

// fakeMachine remembers in which order it applied what.
type fakeMachine struct {
	chain   [32]byte
	index   uint64
	txns    map[uint64]uint64 // txn to index
	deposed bool              // its leader stepped down, and may have left it ahead of the log

	valuesPerEntry int
}

func (m *fakeMachine) Values() int { return len(m.txns) * m.valuesPerEntry }

func (m *fakeMachine) Apply(index uint64, e *shardlog.Entry) {
	if e.Kind == shardlog.EntryNoop {
		return
	}
	if m.deposed {
		panic("the state machine of a former leader is still in use")
	}
	if index <= m.index {
		panic(fmt.Sprintf("index %d applied after %d", index, m.index))
	}
	m.index = index
	b := binary.LittleEndian.AppendUint64(m.chain[:], index)
	m.chain = sha256.Sum256(e.AppendTo(b))
	m.txns[uint64(e.Txn)] = index
	for i := range e.Puts {
		e.Puts[i].Version = txnproto.Version(index)
	}
}

func (m *fakeMachine) Snapshot(w io.Writer) error {
	b := append([]byte{}, m.chain[:]...)
	b = binary.LittleEndian.AppendUint64(b, m.index)
	b = binary.LittleEndian.AppendUint64(b, uint64(len(m.txns)))
	for t, i := range m.txns { // order: the set is what matters
		b = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(b, t), i)
	}
	_, err := w.Write(b)
	return err
}

func (m *fakeMachine) Restore(r io.Reader) error {
	b, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	m.txns = map[uint64]uint64{}
	copy(m.chain[:], b)
	m.index = binary.LittleEndian.Uint64(b[32:])
	for i := range binary.LittleEndian.Uint64(b[40:]) {
		m.txns[binary.LittleEndian.Uint64(b[48+16*i:])] = binary.LittleEndian.Uint64(b[56+16*i:])
	}
	return nil
}

func (b *raftBed) Machine(s txnproto.ShardID, n txnproto.NodeID) nodes.StateMachine {
	m := &fakeMachine{txns: map[uint64]uint64{}, valuesPerEntry: b.sc.valuesPerEntry}
	b.machines[[2]int{int(s), int(n)}] = m
	return m
}

func (b *raftBed) log(format string, args ...any) {
	line := fmt.Sprintf(format, args...)
	fmt.Fprintf(b.hash, "%d %s\n", int64(b.loop.Now()), line)
	if b.record != nil {
		b.record(fmt.Sprintf("%v %s", b.loop.Now(), line))
	}
}

func (b *raftBed) Applied(a nodes.Applied) {
	b.log("applied %v %v %d %v %v %v %d %d", a.Shard, a.Node, a.Index, a.Leader, a.Entry.Txn, a.SyncedAt, a.DiskShare, len(a.Entry.Puts))
	key := [2]int{int(a.Shard), int(a.Node)}
	if a.Index <= b.applied[key] {
		b.t.Errorf("at %v: %v on %v: index %d applied after %d", b.loop.Now(), a.Shard, a.Node, a.Index, b.applied[key])
	}
	b.applied[key] = a.Index
	if a.Entry.Kind == shardlog.EntryNoop {
		return // the model reports them
	}
	at := [2]uint64{uint64(a.Shard), a.Index}
	if txn, ok := b.entries[at]; ok && txn != a.Entry.Txn {
		b.t.Errorf("at %v: %v on %v: index %d is %v, elsewhere %v", b.loop.Now(), a.Shard, a.Node, a.Index, a.Entry.Txn, txn)
	}
	b.entries[at] = a.Entry.Txn
	b.checkRunning(a.Node)
	b.checkDurable(&a)
	if !b.sc.quorum && a.Leader != (a.SyncedAt != 0) {
		b.t.Errorf("leader %v but synced at %v", a.Leader, a.SyncedAt)
	}
	if !a.Leader {
		return
	}
	c := &b.clients[a.Entry.Client]
	if c.txn != uint64(a.Entry.Txn) || !c.pending {
		b.t.Errorf("at %v: client %d is told of %v, waits for %d", b.loop.Now(), a.Entry.Client, a.Entry.Txn, c.txn)
	}
	b.res.latencies = append(b.res.latencies, b.loop.Now().Sub(c.at))
	b.res.acked++
	b.res.acks[a.Shard] = append(b.res.acks[a.Shard], b.loop.Now())
	b.acked[a.Shard] = append(b.acked[a.Shard], c.txn)
	*c = fakeClient{shard: c.shard}
	b.loop.After(b.sc.think+time.Duration(a.Entry.Client), b.hNext, uint64(a.Entry.Client))
}

func (b *raftBed) Lead(s txnproto.ShardID, n txnproto.NodeID, term uint64) {
	b.log("lead %v %v %d", s, n, term)
	b.res.changes = append(b.res.changes, leaderChange{b.loop.Now(), int(s), int(n), term})
	if term <= b.terms[s] || b.leading[s][n] {
		b.t.Errorf("at %v: %v leads %v in term %d, after term %d or without Lost", b.loop.Now(), n, s, term, b.terms[s])
	}
	b.leads[s], b.terms[s], b.leading[s][n] = int(n), term, true
	b.checkRunning(n)
	b.checkLeases()
	// Whatever was acknowledged must be in the new leader's state.
	m := b.machines[[2]int{int(s), int(n)}]
	for _, t := range b.acked[s] {
		if m.txns[t] == 0 {
			b.t.Errorf("at %v: %v leads %v without acknowledged %d", b.loop.Now(), n, s, t)
			break
		}
	}
	if b.sc.reader && s == 0 {
		b.loop.After(0, b.hRead, 0)
	}
	for i := range b.clients {
		if b.clients[i].shard == s && b.clients[i].txn == 0 {
			b.loop.After(time.Duration(i)*time.Microsecond, b.hNext, uint64(i))
		}
	}
}

func (b *raftBed) Lost(s txnproto.ShardID, n txnproto.NodeID) {
	b.log("lost %v %v", s, n)
	b.res.changes = append(b.res.changes, leaderChange{b.loop.Now(), int(s), int(n), 0})
	if !b.leading[s][n] {
		b.t.Errorf("%v lost by %v, which does not lead it", s, n)
	}
	b.leading[s][n] = false
	b.machines[[2]int{int(s), int(n)}].deposed = true
	if b.leads[s] == int(n) {
		b.leads[s] = -1
	}
	for i := range b.clients {
		if c := &b.clients[i]; c.shard == s && c.txn != 0 && c.node == int(n) {
			b.res.doubtful++
			*c = fakeClient{shard: s}
			b.loop.After(0, b.hNext, uint64(i))
		}
	}
}

// checkLeases fails the test if a node that can act still leads a shard that has a later leader.
func (b *raftBed) checkLeases() {
	for s, leading := range b.leading {
		for n, leads := range leading {
			if leads && n != b.leads[s] && !b.faults.Paused(n) {
				b.t.Errorf("at %v: node %d holds a lease on shard %d after term %d began", b.loop.Now(), n, s, b.terms[s])
			}
		}
	}
}

// checkDurable fails the test if a power failure now would leave an applied entry on less than a majority.
func (b *raftBed) checkDurable(a *nodes.Applied) {
	logs, ok := b.repl.(*raftLogs)
	if !ok {
		return
	}
	copies := 0
	for _, rep := range logs.shards[a.Shard].replicas {
		synced := rep.lastEntry().index
		for _, op := range rep.store.ops {
			if op.kind == opAppend {
				synced = min(synced, op.index-1)
			}
		}
		if synced >= a.Index {
			copies++
		}
	}
	if 2*copies <= b.sc.replicas {
		b.t.Errorf("at %v: %v on %v: index %d is applied with %d synced copies", b.loop.Now(), a.Shard, a.Node, a.Index, copies)
	}
}

func (b *raftBed) checkRunning(n txnproto.NodeID) {
	if b.down[n] || b.faults.Paused(int(n)) {
		b.t.Errorf("at %v: %v acts while it is down or paused", b.loop.Now(), n)
	}
}

// stopped reports whether the clients have issued their last request.
func (b *raftBed) stopped() bool {
	if b.sc.stopAt > 0 {
		return b.loop.Now() >= event.Time(b.sc.stopAt)
	}
	return b.issued >= b.sc.requests
}

// next lets a client propose its next entry.
func (b *raftBed) next(i uint64) {
	c := &b.clients[i]
	if c.txn != 0 || b.leads[c.shard] < 0 || b.stopped() {
		b.maybeEnd()
		return
	}
	c.node = b.leads[c.shard]
	if b.faults.Defer(c.node, b.hNext, i) {
		return
	}
	b.issued++
	c.txn, c.at, c.pending = uint64(b.issued), b.loop.Now(), true
	e := &shardlog.Entry{Kind: shardlog.EntryCommit, Client: txnproto.ClientID(i), Txn: txnproto.TxnID(c.txn)}
	for k := range b.issued % 4 {
		e.Puts = append(e.Puts, txnproto.Put{Key: txnproto.Key(k), Value: txnproto.Value(b.issued)})
	}
	b.repl.Propose(c.shard, txnproto.NodeID(b.leads[c.shard]), e)
}

// read confirms the leadership of shard 0, in a scenario without faults.
func (b *raftBed) read(uint64) {
	if b.stopped() {
		return
	}
	begun := b.loop.Now()
	b.repl.(interface {
		ConfirmLeader(txnproto.ShardID, txnproto.NodeID, func())
	}).ConfirmLeader(0, txnproto.NodeID(b.leads[0]), func() {
		b.res.readLatencies = append(b.res.readLatencies, b.loop.Now().Sub(begun))
		b.loop.After(b.sc.think, b.hRead, 0)
	})
}

// maybeEnd settles the logs when all is done.
func (b *raftBed) maybeEnd() {
	if b.ended || !b.stopped() || b.loop.Now() < b.sc.until {
		return
	}
	for i := range b.clients {
		if b.clients[i].txn != 0 {
			return
		}
	}
	b.ended = true
	for n := range b.sc.nodes {
		m := b.machines[[2]int{0, n}]
		b.res.empty = append(b.res.empty, m == nil || m.index == 0)
	}
	b.repl.Settle(func() {
		b.settled = true
		b.loop.Stop()
	})
}

func (b *raftBed) fault(i uint64) {
	f := b.sc.faults[i]
	n := f.node
	switch {
	case n == -1:
		n = b.leads[0]
	case n == -2:
		n = (b.leads[0] + 1) % b.sc.nodes
	}
	for k := range b.down {
		if f.restart && b.down[k] && (n == -3 || n == k) {
			b.log("restart %d", k)
			b.down[k] = false
			if err := b.repl.Restart(txnproto.NodeID(k)); err != nil {
				b.t.Errorf("restart: %v", err)
			}
		}
	}
	if !f.restart && n >= 0 && !b.down[n] {
		b.log("crash %d", n)
		b.down[n] = true
		b.repl.Crash(txnproto.NodeID(n))
	}
}

// run runs sc and checks what must hold of every run.
func (sc raftScenario) run(t testing.TB, record func(string)) raftResult {
	t.Helper()
	b := &raftBed{
		t: t, sc: sc, loop: event.New(), hash: sha256.New(), record: record,
		machines: map[[2]int]*fakeMachine{}, applied: map[[2]int]uint64{},
		leads: make([]int, sc.shards), down: make([]bool, sc.nodes),
		terms: make([]uint64, sc.shards), entries: map[[2]uint64]txnproto.TxnID{},
		clients: make([]fakeClient, sc.clients), acked: make([][]uint64, sc.shards),
	}
	b.res.acks = make([][]event.Time, sc.shards)
	b.faults = fault.NewConditions(b.loop, sc.seed, sc.nodes)
	err := vtime.Run(func(bubble *vtime.Bubble) error {
		b.bubble = bubble
		if sc.shuffle {
			bubble.Shuffle()
		}
		return b.drive()
	})
	if err != nil {
		t.Fatal(err)
	}
	b.res.digest = hex.EncodeToString(b.hash.Sum(nil)[:8])
	return b.res
}

func (b *raftBed) drive() error {
	sc := b.sc
	var err error
	zones := netsim.Config{
		Zones: []string{"z"}, Sites: make([]netsim.Zone, sc.nodes), Machines: sc.nodes,
		Latency: [][]rng.Dist{{sc.latency}}, Kinds: wire.KindNames(), BytesPerSecond: sc.bandwidth,
	}
	if b.net, err = netsim.New(b.loop, sc.seed, zones); err != nil {
		return err
	}
	for n := range sc.nodes {
		b.disks = append(b.disks, station.NewDisk(b.loop, station.DiskConfig{
			Sync: sc.sync, BytesPerSecond: sc.bytesPerSecond, Key: sc.seed.Key(fmt.Sprint("disk", n)),
		}))
		if n > 0 && sc.slowFollowers > 0 {
			b.disks[n].SlowBy(sc.slowFollowers)
		}
	}
	if err := b.makeReplication(); err != nil {
		return err
	}
	for s := range b.leads {
		b.leads[s] = -1
		b.leading = append(b.leading, make([]bool, sc.nodes))
	}
	for i := range b.clients {
		b.clients[i].shard = txnproto.ShardID(i % sc.shards)
	}
	b.hNext = b.loop.Handle("client", b.next)
	b.hRead = b.loop.Handle("reader", b.read)
	b.hFault = b.loop.Handle("fault", b.fault)
	b.hEnd = b.loop.Handle("end", func(uint64) { b.maybeEnd() })
	for i, f := range sc.faults {
		b.loop.At(event.Time(f.at), b.hFault, uint64(i))
	}
	b.scheduleWindows()
	b.loop.At(max(sc.until, event.Time(sc.stopAt)), b.hEnd, 0)
	if err := b.repl.Start(); err != nil {
		return err
	}
	b.loop.RunUntil(event.Time(cmp.Or(3*sc.stopAt, 10*time.Minute)))
	b.res.end = b.loop.Now()
	b.check()
	b.res.stats, b.res.logged = b.repl.Stats(), len(b.entries)
	return b.repl.Close()
}

func (b *raftBed) makeReplication() (err error) {
	sc := b.sc
	cfg := Config{
		Loop: b.loop, Net: b.net, Seed: sc.seed, Shards: sc.shards, Replicas: sc.replicas, Machines: sc.nodes,
		ValueBytes: 100, Disk: func(n txnproto.NodeID) *station.Disk { return b.disks[n] }, Host: b,
		Faults: b.faults, parallelSync: sc.parallelSync, blockingWrites: sc.blocking, maxInFlight: sc.maxInFlight,
	}
	if sc.quorum && sc.elected {
		b.repl = NewRaftModel(RaftConfig{Config: cfg, SnapshotEvery: sc.snapshotEvery, TrailingLogs: sc.trailing})
		return nil
	}
	if sc.quorum {
		b.repl = NewQuorum(cfg)
		return nil
	}
	b.repl, err = NewRaft(RaftConfig{
		Config: cfg, Bubble: b.bubble, DataDir: sc.dir,
		SnapshotEvery: sc.snapshotEvery, TrailingLogs: sc.trailing,
		ElectionMin: sc.election,
	})
	if err == nil && sc.noCommitLag {
		b.repl.(*raftLogs).endCommitLag()
	}
	return err
}

// check compares the replicas at the end.
func (b *raftBed) check() {
	if !b.settled {
		b.t.Fatalf("not settled by %v: %d of %d requests issued, %d acknowledged", b.loop.Now(), b.issued, b.sc.requests, b.res.acked)
	}
	for s := range b.sc.shards {
		var first *fakeMachine
		for j := range b.sc.replicas {
			n := int(nodes.ReplicaNode(s, j, b.sc.shards, b.sc.nodes))
			m := b.machines[[2]int{s, n}]
			if b.down[n] || m == nil && b.sc.quorum && j > 0 { // followers keep nothing there
				continue
			}
			if first == nil {
				first = m
			}
			if !bytes.Equal(m.chain[:], first.chain[:]) || m.index != first.index {
				b.t.Errorf("shard %d: node %d is at %d, another replica at %d, or they differ", s, n, m.index, first.index)
			}
			for _, t := range b.acked[s] {
				if m.txns[t] == 0 {
					b.t.Fatalf("shard %d: node %d lacks acknowledged %d", s, n, t)
				}
			}
		}
		fmt.Fprintf(b.hash, "shard %d %x\n", s, first.chain)
	}
	for _, k := range b.net.Stats().Kinds {
		fmt.Fprintf(b.hash, "%s %d %d\n", k.Name, k.Messages, k.Bytes)
		if k.Name != "heartbeat" {
			b.res.messages += k.Messages
		}
	}
	b.res.transfers = b.net.Stats().Kinds[wire.MsgSnapshot].Messages
	b.res.transferred = b.net.Stats().Kinds[wire.MsgSnapshot].Bytes
}
