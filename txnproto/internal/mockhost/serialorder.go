package mockhost

import (
	"fmt"

	"interleave/txnproto"
)

// SerialOrder looks by brute force for a serial order of the committed programs
// in which each reads from the same transactions and the last writer of every key
// is the same, and returns an error when there is none: view serializability,
// judged without versions' order or dependencies.
func (r Run) SerialOrder(programs [][]txnproto.Op) error {
	var committed []int
	writer := map[ReadOf]int{}
	last := map[txnproto.Key]ReadOf{}
	for i, a := range r.Attempts {
		if a.Outcome != txnproto.Committed {
			continue
		}
		committed = append(committed, i)
		for _, w := range a.Writes {
			writer[w.ReadOf] = i + 1
			if w.Version > last[w.Key].Version {
				last[w.Key] = w.ReadOf
			}
		}
	}
	seen := func(order []int) bool {
		m := newModel(r.Config)
		for _, i := range order {
			if !m.run(i+1, programs[i], r.Attempts[i].Reads, writer) {
				return false
			}
		}
		for k, w := range m.writer { // order: all must agree
			if writer[last[k]] != w {
				return false
			}
		}
		return true
	}
	if !anyPermutation(committed, 0, seen) {
		return fmt.Errorf("no serial order of programs %v has the same reads and result", committed)
	}
	return nil
}

func anyPermutation(xs []int, from int, ok func([]int) bool) bool {
	if from == len(xs) {
		return ok(xs)
	}
	for i := from; i < len(xs); i++ {
		xs[from], xs[i] = xs[i], xs[from]
		found := anyPermutation(xs, from+1, ok)
		xs[from], xs[i] = xs[i], xs[from]
		if found {
			return true
		}
	}
	return false
}

// model is a database with one transaction at a time; it knows each key's last
// writer, 0 for none.
type model struct {
	keys    txnproto.Key
	present map[txnproto.Key]bool
	writer  map[txnproto.Key]int
}

func newModel(c Config) *model {
	m := &model{c.Keys, map[txnproto.Key]bool{}, map[txnproto.Key]int{}}
	for _, k := range c.Present {
		m.present[k] = true
	}
	return m
}

// run executes a program and reports whether it commits and reads what reads say.
func (m *model) run(self int, ops []txnproto.Op, reads []Read, writer map[ReadOf]int) bool {
	for _, op := range ops {
		keys, end := op.Key, op.Key
		switch op.Kind {
		case txnproto.Read, txnproto.ReadForUpdate, txnproto.Modify, txnproto.Insert:
			end = keys + 1
			if op.Kind == txnproto.Insert && m.present[op.Key] {
				return false
			}
		case txnproto.Scan:
			end = min(op.End, m.keys)
		case txnproto.Write, txnproto.Delete:
		default:
			panic("controltest: unknown operation")
		}
		n := 0
		for k := keys; k < end; k++ {
			if m.writer[k] != self {
				n++
			}
		}
		if len(reads) < n {
			return false
		}
		for _, r := range reads[:n] { // a scan's in any order of its shards
			if r.Key < keys || r.Key >= end || writer[r.ReadOf] != m.writer[r.Key] {
				return false
			}
		}
		reads = reads[n:]
		if op.Kind.Writes() {
			m.writer[op.Key] = self
			m.present[op.Key] = op.Kind != txnproto.Delete
		}
	}
	return len(reads) == 0
}
