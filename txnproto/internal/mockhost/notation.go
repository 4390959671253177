package mockhost

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
)

// Notation returns the steps of the run as the command "simulate schedule" reads them, with item k3 for key 3:
//
//	r1(k3) w2(k3) c2 a1
//
// It returns "" if that command cannot repeat the run. The command has one shard, no timers or declarations that
// a schedule controls, and no steps between a transaction's prepare and its commit.
func (r Run) Notation() string {
	if len(r.Shards) > 1 || r.DeclareReadOnly {
		return ""
	}
	var steps []string
	for i, m := range r.moves {
		txn := uint64(r.Attempts[m.program].ID)
		switch m.kind {
		case moveOp:
			step := opNotation(txn, m.op)
			if step == "" {
				return ""
			}
			steps = append(steps, step)
		case movePrepare:
			// The transaction's next move can only be its finish.
			next := slices.IndexFunc(r.moves[i+1:], func(n move) bool { return n.program == m.program })
			// A panic can end the run before that move.
			unfinished := next < 0 && i+1 < len(r.moves) && r.Attempts[m.program].branches[m.shard].stage == prepared
			if next > 0 || unfinished {
				return ""
			}
			steps = append(steps, fmt.Sprintf("c%d", txn))
		case moveFinish:
			if prepared := r.moves[i-1].program == m.program && r.moves[i-1].kind == movePrepare; !prepared {
				steps = append(steps, fmt.Sprintf("c%d", txn))
			}
		default:
			return ""
		}
	}
	return strings.Join(steps, " ")
}

// opNotation returns "" for an operation that a schedule cannot have.
func opNotation(txn uint64, op txnproto.Op) string {
	if op == RollBack {
		return fmt.Sprintf("a%d", txn)
	}
	if op.Kind == txnproto.Scan {
		return fmt.Sprintf("r%d[k%d..k%d]", txn, op.Key, op.End-1)
	}
	if letter, ok := opLetters[op.Kind]; ok {
		return fmt.Sprintf("%c%d(k%d)", letter, txn, op.Key)
	}
	return ""
}

var opLetters = map[txnproto.OpKind]rune{
	txnproto.Read: 'r', txnproto.ReadForUpdate: 'u', txnproto.Write: 'w', txnproto.Insert: 'i', txnproto.Delete: 'd',
}
