package phases

import (
	"errors"
	"fmt"
	"slices"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
)

// CheckData returns an error if w differs from the run's own workload in more than its requests.
func CheckData(own, w txnproto.Workload) error {
	_, indexed := own.(interface{ Committed([]txnproto.Put) })
	_, joins := own.(clienthook.Joiner)
	shared := min(len(own.Classes()), len(w.Classes()))
	switch {
	case w.InitialKeys() != own.InitialKeys():
		return errors.New("it would change the number of rows")
	case w.ValueBytes() != own.ValueBytes():
		return errors.New("it would change the size of the rows")
	case !sameRows(own, w) || !sameRows(w, own): // either may have rows that the other lacks
		return errors.New("it would change the initial rows")
	case !slices.Equal(own.Classes()[:shared], w.Classes()[:shared]):
		return fmt.Errorf("it would replace the run's classes (%s), by which results are reported", classNames(own))
	case indexed && !joins:
		return errors.New("the workload keeps an index of the committed rows, which other parameters would lose")
	}
	for class := range txnproto.ClassID(shared) {
		if traitsOf(own, class) != traitsOf(w, class) {
			return fmt.Errorf("it would change the CPU time or the priority of class %s", own.Classes()[class])
		}
	}
	return nil
}

// classTraits are what the engine reads from the main workload, once for each class.
type classTraits struct {
	cpuOp    string
	priority txnproto.Priority
}

func traitsOf(w txnproto.Workload, class txnproto.ClassID) (t classTraits) {
	if costs, ok := w.(interface {
		CPUOp(txnproto.ClassID) (rng.Dist, bool)
	}); ok {
		if d, has := costs.CPUOp(class); has {
			t.cpuOp = d.String()
		}
	}
	if p, ok := w.(txnproto.Prioritized); ok {
		t.priority = p.Priority(class)
	}
	return t
}

// sameRows compares the first rows of two workloads with the same number of keys, and a sample of the others.
func sameRows(a, b txnproto.Workload) bool {
	const samples = 64
	for i := range min(2*samples, a.InitialKeys()) {
		k := txnproto.Key(i)
		if i >= samples {
			k = txnproto.Key(rng.Hash(0, i) % a.InitialKeys())
		}
		if sparse, ok := a.(txnproto.Sparse); ok {
			k, _ = sparse.From(k)
		}
		if initialRow(a, k) != initialRow(b, k) {
			return false
		}
	}
	return true
}

func initialRow(w txnproto.Workload, k txnproto.Key) txnproto.Row {
	if !txnproto.HoldsAtStart(w, k) {
		return txnproto.Row{Key: k}
	}
	return txnproto.Row{Key: k, Value: w.Initial(k), Exists: true}
}

// CheckInserts returns an error if the workload numbers its new rows by a counter that starts again in each phase, so that the
// inserts of later phases would fail. It runs programs, so the set cannot be used afterwards.
func (s *Set) CheckInserts() error {
	const enough = 8 // fewer keys can be the same by chance
	defer s.Close()
	seen := map[[enough]txnproto.Key]bool{}
	for i := range s.phases {
		g := s.phases[i].generator(1, streamName("client/0", i), 0)
		if _, ok := g.(clienthook.Successor); ok {
			return nil
		}
		keys := slices.Compact(insertedKeys(s.Workload, g, enough))
		if len(keys) < enough {
			continue
		}
		if seen[[enough]txnproto.Key(keys)] {
			return errors.New("each phase has new generators, which would insert the same keys again: want keys from the streams of a generator's name, or from Tx.Number")
		}
		seen[[enough]txnproto.Key(keys)] = true
	}
	return nil
}

// insertedKeys returns up to n keys that the first programs of g insert, if they run on the initial rows.
func insertedKeys(w txnproto.Workload, g txnproto.Generator, n int) (keys []txnproto.Key) {
	const mostSteps = 10_000
	var program txnproto.Program
	var last *txnproto.Result
	ended := true
	for steps := 0; steps < mostSteps && len(keys) < n; steps++ {
		if ended {
			program, last = g.Next(program), nil
			program.Start(1, false)
		}
		var action txnproto.Action
		step := program.Next(last, &action)
		ended, last = step == txnproto.StepCommit || step == txnproto.StepRollback, nil
		if step == txnproto.StepOp {
			action.Ops = []txnproto.Op{action.Op}
		} else if step != txnproto.StepOps {
			continue
		}
		last = &txnproto.Result{}
		for _, op := range action.Ops {
			if op.Kind == txnproto.Insert {
				keys = append(keys, op.Key)
			}
			last.Row = initialRow(w, op.Key)
			last.Rows = append(last.Rows, last.Row)
		}
	}
	return keys[:min(n, len(keys))]
}
