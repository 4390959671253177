package commit

import (
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// Rows is the kind of message that carries a ReadSet. It costs its receiver the mean of --cpu-commit.
const Rows = Kind(wire.MsgRows)

// Executor takes the place of a [Role] where shards execute whole transactions: under a controller
// that is Sequenced, with --logic node. The controller orders the transactions in batches (see
// txnproto.Runner), and the executor runs them:
//
//	client ─ input ─► Admit ─► controller ─► LogBatch ─► log ─► BatchLogged
//	controller ─► Attach ─ batch ─► Attached ─► controller ─► Take ─► Execute ─► Task
//
// It must tolerate the same faults as a role. LogBatch, Attach, Take and Undone are called from
// within the controller, so they must not use an [Execution]. Package calvin is the reference
// implementation, and conformance.RunExecutor the test suite.
//
// At each shard, an executor calls ExecutorEnv.Execute, and then Lock, Read, Run, Write and End of the [Execution].
// A wait between two steps counts as network time in the latency breakdown. Besides those of [Intake], it has these
// obligations:
//
//   - Every Run of an attempt must get the same rows, on any shard and under any leader. Later writes may have
//     replaced them by then, so keep the before-images in the Note of each Write.
//   - A new leader has only the [Journal]. Undone must return every transaction that this shard has logged and that
//     the given shard may not have finished. None may write twice at a shard, so check Journal.HasWritten.
//   - Rows can be lost or duplicated, or arrive before their input. Send them again in PeerChanged and Tick.
//   - Status may report an abort only for an attempt that can no longer run.
type Executor interface {
	Intake
	Scheduler
	// Receive handles a message from another shard's executor.
	Receive(m *Message)
	// Written reports that the writes of txn are durable at this shard; see Execution.Write.
	Written(txn txnproto.TxnID)
	// PeerChanged reports that another shard has a leader that was not known before.
	PeerChanged(peer txnproto.ShardID)
	// Tick is called four times per RPC timeout if the network MayFail: while an execution is open,
	// after Status, and again if it reports true.
	Tick() (again bool)
}

// Intake is the part of an executor that serves clients.
type Intake interface {
	// Admit reports whether a submitted attempt may go to the controller. If not, it aborts.
	Admit(tx *txnproto.Info) bool
	// LogBatch returns the note that is logged with the controller's batch. inputs has an element for
	// each of its transactions.
	LogBatch(b *txnproto.Batch, inputs []Input) Note
	// BatchLogged reports, before the controller learns of it, that the oldest batch is durable. The
	// latency of the inputs now includes the log write.
	BatchLogged(inputs []Input)
	// Status answers a client whose input has timed out. After Undecided the client asks again. The
	// query can overtake the input: Admit must refuse an attempt that was reported as aborted.
	Status(tx *txnproto.Info) Result
}

// Scheduler is the part of an executor that follows the controller's order.
type Scheduler interface {
	// Attach returns what travels with a message of the controller, or nil. b is the message's batch,
	// or nil. These messages arrive once and in order, until either leader changes.
	Attach(to txnproto.ShardID, b *txnproto.Batch) Payload
	// Attached delivers what Attach returned, just before the controller gets the message.
	Attached(from txnproto.ShardID, p Payload)
	// Take and Undone implement txnproto.Runner. The controller's constructor may call them.
	Take(b *txnproto.Batch)
	Undone(shard txnproto.ShardID) []txnproto.Batch
}

// ExecutorEnv is the engine as an executor sees it. Only the engine implements it, as it does
// Execution, so methods may be added.
type ExecutorEnv interface {
	Network
	Journal
	// MayRepeat reports whether this Tick may send overdue messages to a shard again. It keeps
	// repetitions from piling up on a congested link.
	MayRepeat(s txnproto.ShardID) bool

	// Execute opens a branch for in, in an event of its own, and then calls t.Started. in must not
	// change afterwards.
	Execute(in *Input, t Task)
	// Discard frees the result of an attempt that no shard has to write any more; see Execution.Run.
	Discard(txn txnproto.TxnID)

	// ShardOf returns the shard of a key.
	ShardOf(k txnproto.Key) txnproto.ShardID
	// RowBytes is the size of a row in a message.
	RowBytes() int
}

// Journal reads what executors have left in the shard's replicated state. It includes the writes
// that this node has applied in an earlier term, and that the engine logs again.
type Journal interface {
	// Notes returns the notes of batches and those of writes, each in log order.
	Notes() (batches, writes []Note)
	// HasWritten reports whether tx, or a later attempt of its client, has written at this shard.
	HasWritten(tx *txnproto.Info) bool
	// Applying reports whether txn has written at this shard, and its writes are not durable yet.
	Applying(txn txnproto.TxnID) bool
}

// Note is recovery data that is logged with a batch or with writes, and kept in snapshots. It adds
// nothing to their modelled size: in a deterministic database, each replica derives such data by
// executing the log.
type Note struct {
	Place txnproto.Place
	// Floor lets the engine drop the earlier notes of the same kind whose Place is below it.
	Floor txnproto.Place
	Data  []byte
}

// Task is an executor's state of one transaction at one shard. Each method reports the end of a
// step of its Execution, and can be called before the method that began the step has returned.
type Task interface {
	// Started follows ExecutorEnv.Execute.
	Started(x Execution)
	// Locked follows Lock. The transaction holds its locks even if the controller has refused it.
	Locked(granted bool)
	// Fetched follows Read.
	Fetched()
	// Ran follows Run.
	Ran(r Result)
}

// Execution is a transaction's branch at one shard. It performs one step at a time, and the engine
// accounts for each step's CPU time, page I/O and latency. It is invalid after End or Reply.
type Execution interface {
	// Lock asks the controller for the locks of this shard's claims. Under a controller that
	// schedules without locks it may be left out.
	Lock(claims []txnproto.Claim)
	// Read fills in set with the claimed rows as they are now, and spends the time of reading them.
	// Task.Fetched is called in a later event; claims must not change until then.
	Read(claims []txnproto.Claim, set *ReadSet)
	// Send sends m once, on behalf of the transaction. It fills in Tx.
	Send(m Message)
	// Run runs the program on the rows of all shards, and spends the time of its pauses, its logic
	// and its writes at this shard.
	//
	// A simulated program can run only once, so the engine keeps its result, and panics if a later
	// Run of the attempt has other rows. After Discard the result is Undecided.
	Run(sets []*ReadSet)
	// Write installs this shard's writes, and logs them with n in the background.
	Write(puts []txnproto.Put, n Note)
	// End releases the branch at the controller. r decides whether its cost counts as useful.
	End(r Result)
	// Reply is End, and also sends r to the client.
	Reply(r Result)
}

// Result is the outcome of a transaction that shards have executed.
type Result struct {
	Outcome txnproto.Outcome
	Reason  txnproto.AbortReason // of an abort; NoReason if the program has rolled back
	Wrote   int32                // rows written; -1: not known
	Puts    []txnproto.Put       // of all shards, by key; not to be changed
}

var executors = map[string]func(ExecutorEnv) Executor{}

// RegisterExecutor sets the constructor of the executors for the controller of the given name, or
// for all others if it is "". Call it from an init function. It panics on a duplicate.
//
// The constructor is called at startup and after each leader change, before the controller's.
func RegisterExecutor(controller string, newExecutor func(ExecutorEnv) Executor) {
	if executors[controller] != nil {
		panic("commit: executor registered twice for the controller \"" + controller + "\"")
	}
	executors[controller] = newExecutor
}

// NewExecutor returns an executor of the type that is registered for a controller. With the name "", it
// returns the default one, which another executor can wrap.
func NewExecutor(controller string, env ExecutorEnv) Executor {
	if newExecutor := executors[controller]; newExecutor != nil {
		return newExecutor(env)
	}
	return executors[""](env)
}
