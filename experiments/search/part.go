package search

import (
	"fmt"

	"interleave/reports"
	"interleave/sim/pool"
)

// Part is one of several processes that share the work of a sweep or a search. The zero value has all the work.
//
// Invariant: a part executes only jobs that the whole would execute, in the same mode. The stored results of the
// parts and of a final command without a part are then exactly those of one local command.
type Part struct {
	Index int `json:"index"` // from 1
	Count int `json:"count"`
}

// String returns the part as --part takes it.
func (p Part) String() string { return fmt.Sprintf("%d/%d", p.Index, p.Count) }

// has reports whether the item at an index belongs to the part. Adjacent items tend to take similar time, so the
// parts take turns.
func (p Part) has(item int) bool { return p.Count == 0 || item%p.Count == p.Index-1 }

// Select returns the items that belong to a part.
func Select[T any](p Part, items []T) (selected []T) {
	for i, item := range items {
		if p.has(i) {
			selected = append(selected, item)
		}
	}
	return selected
}

// Within divides work that comes in groups, where every part that works on a group must first repeat some runs. It
// gives each group as few parts as possible. It returns the position of p among the parts of a group, or false if p
// is not one of them.
func (p Part) Within(group, groups int) (Part, bool) {
	if p.Count <= groups {
		return Part{}, p.has(group)
	}
	return Part{Index: (p.Index-1)/groups + 1, Count: (p.Count - group + groups - 1) / groups}, (p.Index-1)%groups == group
}

// Only returns an executor of the part's share of each batch. The results of the other jobs are nil.
func (p Part) Only(execute Executor) Executor {
	return func(stage string, jobs []pool.Job) ([]*reports.Result, error) {
		results := make([]*reports.Result, len(jobs))
		return results, fill(results, jobs, p.has, stage, execute)
	}
}

// OwnFirst returns an executor for the batches that every part needs in full. It executes the part's share first.
// If the parts run at the same time and store their results in one place, it then finds most of the others there.
func (p Part) OwnFirst(execute Executor) Executor {
	return func(stage string, jobs []pool.Job) ([]*reports.Result, error) {
		results, err := p.Only(execute)(stage, jobs)
		if err != nil {
			return nil, err
		}
		return results, fill(results, jobs, func(i int) bool { return !p.has(i) }, stage, execute)
	}
}

// fill executes the selected jobs, and puts their results at the same indexes.
func fill(results []*reports.Result, jobs []pool.Job, selected func(int) bool, stage string, execute Executor) error {
	var batch []pool.Job
	var indexes []int
	for i, j := range jobs {
		if selected(i) {
			batch, indexes = append(batch, j), append(indexes, i)
		}
	}
	if batch == nil {
		return nil
	}
	done, err := execute(stage, batch)
	for i, r := range done {
		results[indexes[i]] = r
	}
	return err
}
