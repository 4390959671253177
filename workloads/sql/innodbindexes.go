package sql

import (
	"fmt"
	"slices"
	"strings"
)

// On a table too large for counting, InnoDB chooses among several usable indexes by statistics that
// are not modelled. Each index gives other locks, in another order.

// chooseIndex records the indexes that could serve q in place of its path. It returns one of them if
// UsePlan says so, and otherwise that path.
func (o *innodbOptimizer) chooseIndex(q *query) *path {
	best, plans := q.steps[0].path, &o.db.plans
	if best.exact() || len(q.steps[0].candidates) < 2 {
		return best
	}
	others := slices.DeleteFunc(slices.Clone(q.steps[0].candidates), func(p *path) bool {
		return !slices.ContainsFunc(p.searched(), func(at int) bool { return !slices.Contains(best.searched(), at) })
	})
	if len(others) == 0 {
		return best
	}
	if o.run.follows(otherIndex) {
		return others[plans.pickVariant(len(others))]
	}
	plans.add(otherIndex, o.run.statement.Source, true, func() (string, string) {
		var names []string
		for _, p := range others {
			names = append(names, p.index.name)
		}
		return "with another index", fmt.Sprintf(`"%s" is assumed to search index %s. The server may choose %s instead, `+
			"and lock other records: name the index with FORCE INDEX", excerpt(o.run.statement), best.index.name, strings.Join(names, " or "))
	})
	return best
}

// searched returns the columns that a path constrains.
func (p *path) searched() []int {
	if p.low != nil || p.high != nil {
		return p.index.columns[:len(p.equal)+1]
	}
	return p.index.columns[:len(p.equal)]
}
