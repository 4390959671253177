package nodes

import (
	"math"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/nodes/internal/host"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// costModel gives the size and the CPU time of messages.
//
// A shard spends Config.CPUOp once on each read or write that it executes, wherever the transaction's logic runs:
//
//   - Starting a stored procedure or an SQL statement, sequencing a transaction and taking a lock without its row are not
//     operations. Nor is an access that the client answers from its own copy of a row.
//   - A scan adds Config.CPURow for each row. Under hash placement, its rows are estimated as an even share of the range.
//     The dead rows that it passes are known only when it runs; see deadRowCost in internal/host.
//   - A reconnaissance read is an operation of its own, but only a read that determines other keys needs one. In SQL,
//     these are the reads of secondary indexes, joins and subqueries, and those whose \gset variables choose rows or branches.
//   - 2pl-ordered and buffered writes split an insert or an increment into a read and a later write. tidb does so with
//     every write, to lock the row.
//
// See reception.go for the cost of sending and receiving, and cpuAccount in internal/host for that of controllers.
type costModel struct {
	cfg           *Config
	valueBytes    int                                   // of the workload's rows
	classCPUOp    []rng.Dist                            // by class; see cpuOp
	classesDiffer bool                                  // a class has its own; see host.Config.ChargeInstalls
	serviceKey    uint64                                // see serviceDraw
	storeOf       func(txnproto.ShardID) *storage.Store // at its leader, or nil
	workOf        func(txnproto.NodeID) *Work
	gaveDiscount  bool // see discounted
}

const (
	headerBytes   = 64 // addresses, ids, checksums
	opHeaderBytes = 24
)

// bytes returns the size of m on the wire.
func (c *costModel) bytes(m *wire.Message) int {
	n := headerBytes
	switch {
	case m.Kind != wire.MsgOp && m.Kind != wire.MsgReply:
		return n + c.bodyBytes(m)
	case m.Kind == wire.MsgOp && m.Op.Kind == txnproto.Sequence:
		return n + m.Batch.Bytes()
	case m.Kind == wire.MsgReply && m.Reason != txnproto.NoReason:
		return n
	case m.Several:
		n += c.batchBytes(m)
	case m.Kind == wire.MsgOp:
		n += c.opBytes(&m.Op)
	default:
		n += c.resultBytes(&m.Op, &m.Result)
	}
	if m.LockPoint && m.Kind == wire.MsgOp {
		n += 8 * len(m.Ahead)
	}
	if m.Annotated {
		n += m.Payload.Bytes()
	}
	return n
}

// batchBytes returns the size of the several operations that m carries, or of their results.
func (c *costModel) batchBytes(m *wire.Message) (n int) {
	if m.Kind == wire.MsgOp {
		n = c.opBytes(&m.Op)
		for i := range m.Ops[1:] {
			n += c.opBytes(&m.Ops[i+1])
		}
		return n
	}
	for i := range m.Ops {
		n += c.resultBytes(&m.Ops[i], &m.Results[i])
	}
	return n
}

// bodyBytes returns the size, without its header, of a message that is neither an operation nor its reply.
func (c *costModel) bodyBytes(m *wire.Message) int {
	switch m.Kind {
	case wire.MsgRelease:
		return 8 * len(m.Ahead)
	case wire.MsgResult:
		return c.valueBytes
	case wire.MsgCommit, wire.MsgStatus:
		return 8*len(m.Participants) + c.bufferedBytes(m)
	default:
		n := 8*len(m.Shards) + len(m.Puts)*(opHeaderBytes+c.valueBytes)
		if host.CarriesWrites(m) {
			n += c.bufferedBytes(m)
		}
		if m.Control.Batch != nil {
			n += m.Control.Batch.Bytes()
		}
		if m.Payload != nil {
			n += m.Payload.Bytes()
		}
		return n
	}
}

// opBytes returns what an operation adds to the size of its message.
func (c *costModel) opBytes(op *txnproto.Op) int {
	if op.Kind == txnproto.Write || op.Kind == txnproto.Insert {
		return opHeaderBytes + c.valueBytes
	}
	return opHeaderBytes
}

// resultBytes returns what an operation's result adds to the size of the reply.
func (c *costModel) resultBytes(op *txnproto.Op, r *txnproto.Result) int {
	rows := 0
	switch {
	case op.Kind == txnproto.Scan, op.Kind == txnproto.Reconnoitre:
		rows = int(storage.CountExisting(r.Rows))
	case op.Kind.Reads() && !op.OnlyLocks():
		rows = 1
	}
	return rows * c.rowBytes()
}

// rowBytes returns what a row adds to the size of a reply.
func (c *costModel) rowBytes() int { return 8 + c.valueBytes }

// scanned estimates how many rows of shard s a scan covers.
func (c *costModel) scanned(s txnproto.ShardID, op *txnproto.Op) uint64 {
	store := c.storeOf(s)
	if store == nil {
		return 0
	}
	most := uint64(math.MaxUint64)
	if op.Limit > 0 {
		most = uint64(op.Limit)
	} else if op.SQL.Has(txnproto.Backward) {
		most = uint64(max(op.Value, 1))
	}
	shards := c.cfg.Shards
	if g := c.cfg.Geography; g != nil {
		shards = g.Partitions
	}
	return storage.EstimateRows(store, op.Key, op.End, uint64(shards), most)
}

// serviceDraw returns the random number from which the service time of m is drawn. It depends only on the seed
// and on the identity of m, so the same operation takes the same time under every protocol.
func (c *costModel) serviceDraw(m *wire.Message) uint64 {
	return rng.Hash(c.serviceKey+uint64(m.Kind), m.Key)
}

// classCosts is a workload whose classes may override Config.CPUOp.
type classCosts interface {
	CPUOp(txnproto.ClassID) (rng.Dist, bool)
}

// cpuOpByClass returns the service time of an operation of each class, or nil if classes cannot set it.
func (cfg *Config) cpuOpByClass() []rng.Dist {
	w, ok := cfg.Workload.(classCosts)
	if !ok {
		return nil
	}
	times := make([]rng.Dist, len(cfg.Workload.Classes()))
	for i := range times {
		if times[i], ok = w.CPUOp(txnproto.ClassID(i)); !ok {
			times[i] = cfg.CPUOp
		}
	}
	return times
}

// cpuOp returns the service time of an operation of tx.
func (c *costModel) cpuOp(tx *txnproto.Info) *rng.Dist {
	if c.classCPUOp == nil {
		return &c.cfg.CPUOp
	}
	return &c.classCPUOp[tx.Class]
}

// opService returns the CPU time of one operation. One that accesses no row has none: a lock costs just the
// controller's check, and a position in the global order costs the sequencer's time.
func (c *costModel) opService(m *wire.Message, op *txnproto.Op, draw uint64) time.Duration {
	if op.OnlyLocks() || op.Kind == txnproto.Sequence || op.Kind == txnproto.Begin {
		return 0
	}
	d := c.discounted(m, c.cpuOp(&m.Tx).At(draw))
	if op.Kind == txnproto.Scan || op.Kind == txnproto.Reconnoitre {
		rows := c.cfg.CPURow * time.Duration(c.scanned(m.Shard, op))
		c.workOf(m.Node).ScanCPU += rows
		d += rows
	}
	return d
}

// usesCommitCPU reports whether a commit protocol's message costs its receiver Config.CPUCommit.
func (c *costModel) usesCommitCPU(k wire.MsgKind) bool {
	i := int(k) - int(commit.FirstKind)
	return k == wire.MsgPrepare || k == wire.MsgDecide || i >= 0 && c.cfg.CommitProtocol.Messages[i].CPU
}

// service returns the CPU time that m costs at its node.
func (c *costModel) service(m *wire.Message) time.Duration {
	switch m.Kind {
	case wire.MsgOp:
		draw := c.serviceDraw(m)
		if !m.Several {
			return c.opService(m, &m.Op, draw)
		}
		d := c.opService(m, &m.Ops[0], draw)
		for i := range m.Ops[1:] {
			d += c.opService(m, &m.Ops[i+1], rng.Hash(draw, uint64(i)))
		}
		return d
	case wire.MsgRequest: // the procedure's operations are charged at their shards
		return 0
	case wire.MsgCommit:
		return c.cfg.CPUCommit.At(c.serviceDraw(m))
	case wire.MsgControl, wire.MsgRows:
		return c.cfg.CPUCommit.Mean() // constant, so that those of one link keep their order
	default:
		var d time.Duration
		if c.usesCommitCPU(m.Kind) {
			d = c.cfg.CPUCommit.At(c.serviceDraw(m))
		}
		if m.From < commit.Client && m.Shard >= 0 && !c.classesDiffer { // the shard has not executed a service's writes
			for i := range m.Puts {
				d += c.cfg.CPUOp.At(rng.Hash(c.serviceDraw(m), uint64(i)))
			}
		}
		return d
	}
}

// bufferedBytes is what the writes in a message of the commit protocol add to its size.
func (c *costModel) bufferedBytes(m *wire.Message) (n int) {
	for i := range m.Ops {
		n += c.opBytes(&m.Ops[i])
	}
	return n
}

// bufferedService is the CPU time of the writes in m that its receiver executes.
// It is due on arrival, even under Config.ServeGranted, and gets no retry discount.
func (c *costModel) bufferedService(m *wire.Message) (d time.Duration) {
	draw := c.serviceDraw(m)
	for i := range m.Ops {
		if op := &m.Ops[i]; c.cfg.Placement.ShardOf(op.Key) == m.Shard {
			d += c.opService(m, op, rng.Hash(draw, uint64(i)))
		}
	}
	return d
}
