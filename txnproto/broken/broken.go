// Package broken holds protocols that break their promise, for tests only: they
// show that a checker, an invariant or a test can fail. Each is a sound protocol
// with one thing taken out. Importing the package registers them:
//
//	broken-2pl-early-release      locks are given up when their operation is done
//	broken-2pl-no-read-locks      reads and scans lock nothing
//	broken-2pl-no-range-locks     scans lock the rows found and no gaps
//	broken-2pl-basic-one-phase    locks are released, and writes exposed, before the next is taken
//	broken-to-no-check            who comes too late goes on
//	broken-to-no-range-reads      scans leave read timestamps on the rows found only
//	broken-to-repeats-timestamps  transactions share a timestamp
//	broken-to-thomas-skips        writes are skipped for younger ones that may yet abort
//	broken-occ-skips-read-set     validation does not know what was read
//	broken-occ-no-pending-check   shards validate without regard for two-phase commit
//	broken-occ-drops-readers      participants that only read drop out when prepared
//	broken-forward-skips-readers  validation does not know what the running have read
//	broken-silo-skips-reads       phase 2 is left out
//	broken-silo-unprotected       what was read is not protected until the end
//	broken-tictoc-skips-reads     timestamps are computed from the writes only
//	broken-tictoc-no-agreement    each shard commits at a timestamp of its own
//	broken-mvto-no-read-check     writes do not look at who has read the version before
//	broken-si-last-updater        a write goes over a version that its snapshot lacks
//	broken-si-no-wait             reads do not wait for what is being decided
//	broken-ssi-no-pivot           pivots of dangerous structures commit
//	broken-calvin-out-of-turn     operations do not wait for their transaction's turn
//
// To test a protocol, use [interleave/txnproto/conformance].
package broken

import (
	"interleave/txnproto"

	// The sound protocols, for their registration.
	_ "interleave/txnproto/protocols"
)

// variant is what is taken out of a protocol.
type variant struct {
	name, of, help string
	// rewrite returns the operation to ask the sound controller about, nil for none.
	rewrite func(op *txnproto.Op) *txnproto.Op
	// rows makes a scan ask for each row found instead of the range.
	rows bool
	// release ends the transaction for the sound controller after each grant.
	release bool
	// shrink tells the sound controller of a lock point before each operation. What is
	// promised is serializability: nothing that was read is taken back in the tests.
	shrink bool
	// ignore turns aborts for this reason into grants.
	ignore txnproto.AbortReason
	// alone tells the controller that there is one shard.
	alone bool
	// sole tells the controller that each transaction has no branch but the one it sees.
	sole bool
	// drop lets read-only participants drop out.
	drop bool
	// mute leaves votes unread.
	mute bool
	// late makes every timestamp that the controller asks the host for later than all.
	late bool
	// hasty grants at once what the controller lets wait, places in the order excepted.
	hasty bool
	// skip drops a write at the prepare of its transaction when that of a younger writer
	// has been prepared.
	skip bool
	// share gives four transactions each one timestamp.
	share bool
}

var variants = []variant{
	{name: "broken-2pl-early-release", of: "2pl", help: "releases each lock after its operation", release: true},
	{name: "broken-2pl-no-read-locks", of: "2pl", help: "takes no read locks", rewrite: writesOnly},
	{name: "broken-2pl-no-range-locks", of: "2pl", help: "takes no gap locks for scans", rows: true},
	{name: "broken-2pl-basic-one-phase", of: "2pl-basic", help: "releases locks before the lock point", shrink: true},
	{name: "broken-to-no-check", of: "to", help: "ignores timestamp-order violations", ignore: txnproto.TSOrder},
	{name: "broken-to-no-range-reads", of: "to", help: "scans protect only the rows found", rows: true},
	{name: "broken-to-repeats-timestamps", of: "to", help: "transactions share a timestamp", share: true},
	{name: "broken-to-thomas-skips", of: "to-thomas", help: "applies the Thomas write rule to uncommitted newer writes", skip: true},
	{name: "broken-occ-skips-read-set", of: "occ", help: "validation ignores the read set", rewrite: blindWritesOnly},
	{name: "broken-occ-no-pending-check", of: "occ", help: "validates each shard independently", alone: true},
	{name: "broken-occ-drops-readers", of: "occ", help: "read-only participants finish at prepare", drop: true},
	{name: "broken-forward-skips-readers", of: "occ-forward", help: "validation ignores active readers", rewrite: blindWritesOnly},
	{name: "broken-silo-skips-reads", of: "silo", help: "does not validate reads", rewrite: blindWritesOnly},
	{name: "broken-silo-unprotected", of: "silo", help: "validated reads can be overwritten before commit", sole: true},
	{name: "broken-tictoc-skips-reads", of: "tictoc", help: "timestamps come from the writes only", rewrite: blindWritesOnly},
	{name: "broken-tictoc-no-agreement", of: "tictoc", help: "each shard picks its own commit timestamp", alone: true, mute: true},
	{name: "broken-mvto-no-read-check", of: "mvto", help: "writes ignore read timestamps", ignore: txnproto.TSOrder},
	{name: "broken-si-last-updater", of: "si", help: "ignores write-write conflicts", ignore: txnproto.WriteConflict},
	{name: "broken-si-no-wait", of: "si", help: "reads do not wait for prepared writes", late: true},
	{name: "broken-ssi-no-pivot", of: "ssi", help: "pivots commit", ignore: txnproto.SSIPivot, mute: true},
	{name: "broken-calvin-out-of-turn", of: "calvin", help: "operations ignore the global order", hasty: true},
}

// writesOnly hides reads.
func writesOnly(op *txnproto.Op) *txnproto.Op {
	if op.Kind.Writes() {
		return op
	}
	return nil
}

// blindWritesOnly hides reads and shows writes that read as ones that do not.
func blindWritesOnly(op *txnproto.Op) *txnproto.Op {
	if !op.Kind.Writes() {
		return nil
	}
	w := *op
	w.Kind = txnproto.Write
	return &w
}

func init() {
	for _, v := range variants {
		sound := txnproto.BuiltinProtocol(v.of)
		p := *sound
		p.Name, p.Help = v.name, "deliberately incorrect, for tests: "+v.help
		p.Defaults, p.NewReplica = nil, nil // the wrappers do not support deterministic execution
		p.DropReadOnly = sound.DropReadOnly || v.drop
		if v.mute {
			p.Agree = nil
		}
		if v.shrink {
			p.Promise, p.PromiseWith = "serializable", nil
		}
		p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
			c := &controller{variant: v, prepared: map[txnproto.Key]txnproto.Timestamp{}}
			c.host = &host{Host: h, c: c}
			c.sound = sound.New(c.host, params)
			return c
		}
		txnproto.Register(&p)
	}
}

// Names returns the names of the broken protocols.
func Names() []string {
	names := make([]string, len(variants))
	for i, v := range variants {
		names[i] = v.name
	}
	return names
}
