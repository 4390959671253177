package nodes

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
	"interleave/internal/kernel/station"
	"interleave/nodes/internal/hardware"
	"interleave/nodes/servicenode"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/commitwire"
	"interleave/txnproto/engine/wire"
)

// serviceMachine implements servicenode.Machine.
type serviceMachine struct {
	env serviceEnv
}

func (s *serviceMachine) Name() string { return s.env.cfg.Name }

func (s *serviceMachine) Site() netsim.Site { return s.env.cfg.Site }

func (s *serviceMachine) CPU() *station.CPU { return s.env.hw.CPU }

func (s *serviceMachine) Disk() *station.Disk { return s.env.hw.Disk }

func (s *serviceMachine) Crash() {
	e := &s.env
	e.hw.Crash()
	e.hw.Disk.Crash()
	e.process, e.writing = nil, nil
	clear(e.timers)
	clear(e.leaders)
}

func (s *serviceMachine) Restart() {
	e := &s.env
	e.hw.Down = false
	if e.group != nil {
		e.process = e.group.newMember(e)
	} else {
		e.process = e.cfg.Type.New(e)
	}
	e.process.Start(slices.Clone(e.records))
}

// serviceSet is a cluster's services, in the order of commit.ServiceAddress, and then their standbys.
type serviceSet []*serviceMachine

// at returns the service with an address.
func (set serviceSet) at(address txnproto.ShardID) *serviceEnv {
	i := commit.ServiceIndex(address)
	if i >= len(set) {
		panic(fmt.Sprintf("nodes: the commit protocol sent a message to service %d: want one of the %d in Protocol.Services", i, len(set)))
	}
	return &set[i].env
}

func (set serviceSet) machines() (all []servicenode.Machine) {
	for _, s := range set {
		all = append(all, s)
	}
	return all
}

// undrained returns a service that holds writes for the shards, or nil.
func (set serviceSet) undrained() *serviceMachine {
	for _, s := range set {
		if d, ok := s.env.process.(commit.Drainer); ok && !d.Drained() {
			return s
		}
	}
	return nil
}

// serviceEnv runs a commit.Service, and implements commit.ServiceEnv for it.
type serviceEnv struct {
	c       *Cluster
	cfg     servicenode.Config
	address txnproto.ShardID // the members of a group share one
	group   *serviceGroup    // nil unless the service is elected
	hw      hardware.Server
	process commit.Service // nil while it is down
	stats   txnproto.ControlStats

	inbox   commit.Message
	call    int32 // the OpSeq of inbox
	repeats repeatFilter
	series  seriesFilter
	sent    uint64                               // seeds the keys of its messages
	leaders map[txnproto.ShardID]txnproto.NodeID // the latest sender from each shard

	timers    map[uint64]uint64 // the arguments of those pending, by id
	lastTimer uint64
	records   []commit.Payload
	writing   []serviceRecord // not yet reported, oldest first

	hServed, hTimer, hSynced, hLogged event.HandlerID
}

type serviceRecord struct {
	commit.Payload
	checkpoint, synced bool
}

var _ interface {
	commit.ServiceEnv
	commit.SpareEnv
} = (*serviceEnv)(nil)

func newService(c *Cluster, cfg servicenode.Config) *serviceMachine {
	id := txnproto.NodeID(cfg.Site)
	s := &serviceMachine{serviceEnv{
		c: c, cfg: cfg, leaders: map[txnproto.ShardID]txnproto.NodeID{}, timers: map[uint64]uint64{},
	}}
	e, at := &s.env, func(uint64) txnproto.NodeID { return id }
	e.hw.Init(c.loop, c.cfg.Seed, id, station.NewCPU(c.loop, 1), c.cfg.Disk, PageConfig{}, c.cfg.messageCosts())
	c.net.servers[id] = &e.hw
	e.hServed = c.net.handleAt("service.served", event.KindCPU, at, e.onServed)
	e.hTimer = c.net.handleAt("service.timer", event.KindTimer, at, e.onTimer)
	e.hSynced = c.loop.Handle("service.synced", e.onSynced) // a disk goes on while its machine is paused
	e.hLogged = c.net.handleAt("service.logged", event.KindTimer, at, e.onLogged)
	return s
}

func (e *serviceEnv) Setting() commit.Setting { return e.c.shared.Setting() }

// StartServices creates the services, in the order of commit.ServiceAddress. Call it before the loop runs.
func (c *Cluster) StartServices(configs []servicenode.Config) {
	var added, standbys serviceSet
	for _, cfg := range configs {
		s := newService(c, cfg)
		if added = append(added, s); cfg.Standbys != nil {
			standbys = append(standbys, newServiceGroup(s).members[1:]...)
		}
	}
	c.services = slices.Concat(added, c.services, standbys) // before the oracle
	for i, s := range c.services {
		if s.env.address = commit.ServiceAddress(i); s.env.group != nil {
			s.env.address = s.env.group.members[0].env.address
		}
	}
	for _, s := range slices.Concat(added, standbys) {
		s.Restart()
	}
}

// Services returns the services, in the order of commit.ServiceAddress, and then their standbys.
func (c *Cluster) Services() []servicenode.Machine { return c.services.machines() }

func (l *leadership) ToService(m *wire.Message) { l.node.toNode(l.c.services.at(m.Shard).node(), m) }

// receive takes a message off the network.
func (e *serviceEnv) receive(m *wire.Message) {
	if m.Kind == wire.MsgKeepalive {
		e.onKeepalive(m)
		return
	}
	m.Epoch = e.hw.Epoch
	d := e.c.costs.service(m)
	if cpu := e.cfg.Type.CPU; cpu != nil && m.Kind != wire.MsgHeartbeat {
		d = cpu.At(e.c.costs.serviceDraw(m))
	} else if d == 0 && !m.Unreceived { // as at a node, it does not queue
		e.onServed(m.Index())
		return
	}
	if e.hw.Down || m.Kind == wire.MsgTimestamp && e.c.shared.Detecting && e.repeats.isRepeated(m, &e.hw, &e.c.cfg) {
		e.c.pool.Free(m)
		return
	}
	if _, done, ok := e.c.net.submitMessage(&e.hw, &e.series, m, d); ok {
		e.c.net.queued.add(&e.hw, m, done)
		e.c.loop.At(done, e.hServed, m.Index())
	} else {
		e.c.pool.Free(m)
	}
}

// onKeepalive tells a client that its call or the reply waits for a CPU. Otherwise the client is left to time out.
func (e *serviceEnv) onKeepalive(m *wire.Message) {
	if !e.c.net.awaitsCPU(&e.hw, m) && !e.c.awaitsClientCPU(m) {
		e.c.pool.Free(m)
		return
	}
	m.Kind, m.Busy = wire.MsgKeepaliveReply, true
	e.c.net.toClient(m, e.cfg.Site, 0)
}

func (e *serviceEnv) onServed(i uint64) {
	m := e.c.pool.At(i)
	if m.Epoch == e.hw.Epoch && !e.hw.Down {
		if m.From >= 0 {
			e.leaders[m.From] = m.Peer
		}
		commitwire.Unpack(&e.inbox, m)
		e.call = m.OpSeq
		e.process.Receive(&e.inbox)
	}
	e.c.pool.Free(m)
}

// pack returns out as a message from this machine.
func (e *serviceEnv) pack(out *commit.Message) *wire.Message {
	if e.sent++; out.Seed == 0 {
		out.Seed = rng.Hash(commit.Seed(0, out.Kind, e.address), e.sent)
	}
	m := e.c.pool.New(wire.MsgKind(out.Kind))
	m.From, m.Shard, m.Node, m.Peer = e.address, out.To, e.hw.ID, e.hw.ID
	commitwire.Pack(m, out)
	return m
}

func (e *serviceEnv) Send(out commit.Message) {
	c, m := e.c, e.pack(&out)
	if out.To == commit.Client {
		if !out.OutOfBand { // the oracle's reply
			m.OpSeq = e.call
		}
		c.net.toClient(m, e.cfg.Site, e.hw.SendDelay())
		return
	}
	var known bool
	if m.Node, known = e.leaders[out.To]; out.To < 0 {
		m.Node, known = c.services.at(out.To).node(), true
	}
	if !known {
		c.pool.Free(m)
		return
	}
	c.net.toNode(m, e.cfg.Site, e.hw.SendDelay())
}

func (e *serviceEnv) After(d time.Duration, arg uint64) {
	e.lastTimer++
	e.timers[e.lastTimer] = arg
	if r := e.c.shared.Recorder; r != nil {
		r.Timer(e.process.(commit.Timed), arg)
	}
	e.c.loop.After(d, e.hTimer, e.lastTimer)
}

func (e *serviceEnv) onTimer(id uint64) {
	if arg, pending := e.timers[id]; pending {
		delete(e.timers, id)
		e.process.(commit.Timed).Timer(arg)
	}
}

func (e *serviceEnv) Charge(w txnproto.Work) {
	e.stats.Checks, e.stats.Steps = e.stats.Checks+w.Checks, e.stats.Steps+w.Steps
	if d := time.Duration(w.Checks)*e.c.cfg.CPUCheck + time.Duration(w.Steps)*e.c.cfg.CPUStep; d > 0 {
		e.hw.SubmitControllerCPU(d)
		e.hw.ExtendSendDelay(d)
	}
}

func (e *serviceEnv) Append(r commit.Payload) { e.write(serviceRecord{Payload: r}) }
func (e *serviceEnv) Checkpoint(r commit.Payload) {
	e.write(serviceRecord{Payload: r, checkpoint: true})
}

func (e *serviceEnv) write(r serviceRecord) {
	e.writing = append(e.writing, r)
	e.hw.Disk.Write(r.Bytes(), e.hSynced, 0)
}

func (e *serviceEnv) onSynced(uint64) {
	r := &e.writing[slices.IndexFunc(e.writing, func(r serviceRecord) bool { return !r.synced })]
	if r.synced = true; r.checkpoint {
		e.records = nil
	}
	e.records = append(e.records, r.Payload)
	e.c.loop.Call(e.hLogged, uint64(e.hw.Epoch))
}

func (e *serviceEnv) onLogged(epoch uint64) {
	if epoch == uint64(e.hw.Epoch) {
		r := e.writing[0].Payload
		e.writing = e.writing[1:]
		e.process.(commit.Durable).Logged(r)
	}
}

func (e *serviceEnv) Address() txnproto.ShardID               { return e.address }
func (e *serviceEnv) MayFail() bool                           { return e.c.cfg.Faults != nil }
func (e *serviceEnv) Timeout() time.Duration                  { return e.c.cfg.RPCTimeout }
func (e *serviceEnv) Restarts() int                           { return int(e.hw.Epoch) }
func (e *serviceEnv) SpareSets() int                          { return e.cfg.SpareSets }
func (e *serviceEnv) Now() event.Time                         { return e.c.loop.Now() }
func (e *serviceEnv) Stats() *txnproto.ControlStats           { return &e.stats }
func (e *serviceEnv) Shards() int                             { return e.c.cfg.Shards }
func (e *serviceEnv) ShardOf(k txnproto.Key) txnproto.ShardID { return e.c.ShardOf(k) }
func (e *serviceEnv) PutBytes() int                           { return opHeaderBytes + e.c.costs.valueBytes }
