package workloads

import (
	"slices"

	"interleave/internal/base/param"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// This file tells which parameters can have an effect: those of a workload, and those of a protocol under a workload.
// Where values are invalid, everything counts as possible, so that New gets to report them.

// ActionsOf returns all that the transactions of a workload may do with the given parameters. For a workload that does
// not declare them, it returns every action.
func ActionsOf(name string, given map[string]string) param.Actions {
	info, ok := registered.Find(name)
	if !ok || info.actions == nil {
		return param.AnyAction
	}
	p, err := txnproto.NewParams(name, info.Params, given)
	if err != nil {
		return param.AnyAction
	}
	return info.actions(p)
}

// updates are the actions of a read-modify-write.
const updates = param.LockingReads | param.Writes

func always(actions param.Actions) func(txnproto.Params) param.Actions {
	return func(txnproto.Params) param.Actions { return actions }
}

func ycsbActions(p txnproto.Params) (actions param.Actions) {
	m, err := ycsbMix(p, rng.Dist{})
	if err != nil {
		return param.AnyAction
	}
	ofKind := [txnproto.NumOpKinds]param.Actions{
		txnproto.ReadForUpdate: param.LockingReads, txnproto.Write: param.Writes, txnproto.Modify: updates, txnproto.Scan: param.Scans,
		txnproto.Insert: param.Writes | param.InsertsOrDeletes, txnproto.Delete: param.Writes | param.InsertsOrDeletes,
	}
	for _, kind := range shareKinds {
		if m.has(kind) {
			actions |= ofKind[kind]
		}
	}
	if p.Float("undo") > 0 {
		actions |= param.Savepoints
	}
	return actions
}

func bankActions(p txnproto.Params) param.Actions {
	actions := param.Writes
	if p.Choice("access") == accessForUpdate {
		actions |= param.LockingReads
	}
	if p.Float("audit") > 0 {
		actions |= param.Scans
	}
	return actions
}

// needing returns a shared declaration with a need that it has in only one workload.
func needing(d txnproto.Param, need *param.Need) txnproto.Param {
	d.Needs = append(slices.Clip(d.Needs), need)
	return d
}

var (
	needsScanLengths = &param.Need{On: "scan-length-max", Want: "scan-length-max above scan-length-min", Met: func(c *param.Context) bool {
		return c.Value("scan-length-min") != c.Value("scan-length-max")
	}}
	needsSeveralOps = &param.Need{On: "ops", Want: "ops above 1", Met: func(c *param.Context) bool {
		return c.Value("ops") != "1" || c.Value("classes") != ""
	}}
	needsTransfers       = param.Not("audit", "1")
	needsScans           = param.Doing(param.Scans, "a mix with scans")
	needsInheritedOps    = needsInherited("a class that does not set ops", func(c *class) bool { return c.opsMax == 0 })
	needsInheritedShares = needsInherited("a class that sets no fractions", func(c *class) bool { return c.shares == shares{} })
)

// needsInherited returns the need for a class that takes a value from the run. lacks tells so from a class that has only
// its own values.
func needsInherited(want string, lacks func(*class) bool) *param.Need {
	return &param.Need{On: "classes", Want: want, Met: func(c *param.Context) bool {
		if c.Given["classes"] == "" {
			return true
		}
		m, err := parseClasses(c.Given["classes"], class{})
		return err != nil || slices.ContainsFunc(m.classes, func(k class) bool { return lacks(&k) })
	}}
}

// needsTransaction returns the need for a mix with one of the transactions that a benchmark has.
func needsTransaction(names []string, class txnproto.ClassID) *param.Need {
	return &param.Need{On: transactionsName, Want: "a mix with " + names[class], Met: func(c *param.Context) bool {
		weights, err := parseWeights(c.Value(transactionsName), names, "")
		return err != nil || weights[class] > 0
	}}
}
