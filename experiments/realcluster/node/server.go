package node

import (
	"context"
	"encoding/binary"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"interleave/experiments/realcluster/machine"
	"interleave/experiments/realcluster/transport"
	"interleave/txnproto"
)

// A connection between nodes begins with the shard whose Raft group it serves, or with betweenLeaders.
const betweenLeaders txnproto.ShardID = -1

const rowsPerMessage = 10_000

// server is a node during one run.
type server struct {
	*node
	ctx    context.Context
	cancel context.CancelFunc
	id     int
	plan   *transport.Plan
	dir    string // no other run uses it, so files that cannot be removed do no harm

	listener net.Listener
	network  *transport.Network
	disk     *disk
	replicas []*replica
	local    *machine.Queue[*transport.Message] // between the shards of this node

	// connected is closed once the controllers exist, and addresses and peers are set. Both are indexed by node.
	connected chan struct{}
	addresses []string
	peers     []*transport.Conn
	// muted is set once further failures no longer matter: after the first, or when the run is over.
	muted atomic.Bool
}

func newServer(n *node, id int, plan *transport.Plan) *server {
	s := &server{node: n, id: id, plan: plan, connected: make(chan struct{}), peers: make([]*transport.Conn, plan.Nodes)}
	n.runs++
	s.dir = filepath.Join(n.tempDir, "run"+strconv.Itoa(n.runs))
	s.ctx, s.cancel = context.WithCancel(n.command.Context())
	s.local = machine.NewQueue(s.ctx, func(batch []*transport.Message) {
		<-s.connected
		for _, m := range batch {
			s.deliver(m)
		}
	})
	return s
}

func nodeName(id int) string { return txnproto.NodeID(id).String() }

// open starts the node's replicas, and returns the address at which other nodes reach them.
func (s *server) open() (address string, err error) {
	if s.listener, address, err = s.endpoint.listen(); err != nil {
		return "", err
	}
	if s.network, err = transport.NewNetwork(s.ctx, s.plan, nodeName(s.id)); err != nil {
		return "", err
	}
	s.disk = newDisk(s)
	for id, nodes := range s.plan.Replicas {
		if !slices.Contains(nodes, s.id) {
			continue
		}
		r := &replica{server: s, shard: txnproto.ShardID(id), leads: nodes[0] == s.id}
		s.replicas = append(s.replicas, r)
		if err := r.open(); err != nil {
			return "", fmt.Errorf("start a replica of %v: %w", r.shard, err)
		}
	}
	go func() { s.fail(s.key.Serve(s.listener, s.accept, func(net.Addr) {})) }()
	return address, nil
}

// elect connects to the other nodes, and makes this one the leader of its shards.
func (s *server) elect(addresses []string) error {
	s.addresses = addresses
	for peer := range addresses {
		if peer == s.id {
			continue
		}
		raw, err := s.dial(peer, betweenLeaders)
		if err != nil {
			return fmt.Errorf("cannot reach node %s: %w: check --advertise and --port of its simulate join", nodeName(peer), err)
		}
		s.peers[peer] = transport.NewConn(s.ctx, raw)
		go func() { s.fail(fmt.Errorf("node %s is gone: %w", nodeName(peer), s.receive(s.peers[peer]))) }()
	}
	leaders := slices.DeleteFunc(slices.Clone(s.replicas), func(r *replica) bool { return !r.leads })
	for _, r := range leaders {
		r.startController()
	}
	close(s.connected)
	for _, r := range leaders {
		if err := r.lead(); err != nil {
			return fmt.Errorf("elect the leader of %v: %w", r.shard, err)
		}
	}
	return nil
}

func (s *server) dial(peer int, purpose txnproto.ShardID) (net.Conn, error) {
	conn, err := s.key.Dial(s.ctx, s.addresses[peer])
	if err != nil {
		return nil, err
	}
	context.AfterFunc(s.ctx, func() { conn.Close() })
	return conn, binary.Write(conn, binary.BigEndian, purpose)
}

// accept serves an authenticated connection of another node.
func (s *server) accept(conn net.Conn) {
	context.AfterFunc(s.ctx, func() { conn.Close() })
	select {
	case <-s.connected:
	case <-s.ctx.Done():
		return
	}
	var purpose txnproto.ShardID
	if binary.Read(conn, binary.BigEndian, &purpose) != nil {
		return
	}
	if purpose == betweenLeaders {
		_ = s.receive(transport.NewConn(s.ctx, conn)) // The node that has dialled reports the error.
	} else if r := s.replica(purpose); r != nil {
		r.stream.offer(conn)
	}
}

func (s *server) receive(c *transport.Conn) error {
	for {
		m, err := c.Receive()
		if err != nil {
			return err
		}
		s.deliver(m)
	}
}

// replica returns the node's replica of a shard, or nil.
func (s *server) replica(id txnproto.ShardID) *replica {
	if i := slices.IndexFunc(s.replicas, func(r *replica) bool { return r.shard == id }); i >= 0 {
		return s.replicas[i]
	}
	return nil
}

func (s *server) deliver(m *transport.Message) {
	r := s.replica(m.To)
	r.handle(func() { r.leader.Receive(m) })
}

// send routes a message of one of the node's leaders.
func (s *server) send(m *transport.Message) {
	if m.To == transport.Clients {
		s.network.Send(s.command, m)
	} else if peer := s.plan.Replicas[m.To][0]; peer != s.id {
		s.network.Send(s.peers[peer], m)
	} else {
		s.network.Count(m)
		s.local.Put(m)
	}
}

func (s *server) takeUsage() *transport.Usage {
	u := s.network.TakeUsage()
	u.LogWrites, u.InMemory = s.disk.writes.Take(), machine.InMemory(s.dir)
	for _, r := range s.replicas {
		if r.leads {
			r.handle(func() { r.leader.TakeUsage(u) })
		}
	}
	return u
}

func (s *server) progress() (all []transport.ReplicaState) {
	for _, r := range s.replicas {
		r.handle(func() {
			all = append(all, transport.ReplicaState{Shard: r.shard, Applied: r.state.Applied(), Busy: r.leads && r.leader.Busy()})
		})
	}
	return all
}

// dump sends the final state. The other nodes may stop at any time afterwards.
func (s *server) dump() {
	s.muted.Store(true)
	for _, r := range s.replicas {
		r.handle(func() {
			for rows := range slices.Chunk(r.state.Written(), rowsPerMessage) {
				s.command.Send(&transport.Message{Kind: transport.Rows, From: r.shard, Rows: rows})
			}
		})
	}
}

// fail reports an error to the commanding process, which then ends the measurement.
func (s *server) fail(err error) {
	if !s.muted.Swap(true) {
		s.command.Send(&transport.Message{Kind: transport.Failed, Text: err.Error()})
	}
}

// patience is how long Raft may take for a step that it has no reason to fail.
func (s *server) patience() time.Duration { return 10 * s.plan.ElectionTimeout }

// close stops whatever has been started, and removes the run's files. s may be nil.
func (s *server) close() {
	if s == nil {
		return
	}
	s.muted.Store(true)
	s.cancel()
	if s.network != nil {
		s.network.Close()
	}
	if s.listener != nil {
		s.listener.Close()
	}
	for _, r := range s.replicas {
		r.close()
	}
	_ = os.RemoveAll(s.dir) // The node tries again when it exits.
}
