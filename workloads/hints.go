package workloads

import (
	"cmp"

	"interleave/txnproto"
)

// Hint implements policy.Hinter.
func (p *ycsbProgram) Hint(ops []txnproto.Op) []txnproto.Op { return p.Declare(ops) }

// Hint implements policy.Hinter.
func (p *bankProgram) Hint(ops []txnproto.Op) []txnproto.Op { return p.Declare(ops) }

// Hint implements policy.Hinter. It runs a copy of the program on the initial rows, up to the first read on which other
// keys depend. The keys until then follow from the request's arguments, so a real client would know them too.
func (p *funcProgram) Hint(ops []txnproto.Op) []txnproto.Op {
	w := p.gen.w
	if w.DecidesKeys == nil || w.After != nil { // the state of a session may decide the keys of a script
		return ops
	}
	ahead := &funcProgram{gen: p.gen, origin: p.origin, n: p.n, number: p.number, class: p.class}
	ahead.Start(1, false)
	defer ahead.abandon()
	var last *txnproto.Result
	var action txnproto.Action
	for {
		from := len(ops)
		switch ahead.Next(last, &action) {
		case txnproto.StepOp:
			ops = append(ops, action.Op)
		case txnproto.StepOps:
			ops = append(ops, action.Ops...)
		case txnproto.StepCommit, txnproto.StepRollback:
			return ops
		default:
			last = nil
			continue
		}
		last = &txnproto.Result{}
		for _, op := range ops[from:] {
			returnsRow := op.Kind.Reads() && (op.Kind != txnproto.Insert || op.Try)
			if op.Kind == txnproto.Scan || returnsRow && ahead.DecidesKeys(&op) {
				return ops
			}
			last.Row = w.initialRow(op.Key)
			last.Rows = append(last.Rows, last.Row)
		}
	}
}

func (w *FuncWorkload) initialRow(k txnproto.Key) txnproto.Row {
	rows := cmp.Or[txnproto.Workload](w.embedder, w)
	if !txnproto.HoldsAtStart(rows, k) {
		return txnproto.Row{Key: k}
	}
	return txnproto.Row{Key: k, Value: rows.Initial(k), Exists: true}
}
