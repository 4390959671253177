package sql

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
)

// PostgreSQL answers a = 1 OR b = 2 by combining a search for each arm, if all have an index.

// armPaths returns these searches for the first such condition on a part, or nil.
func (c *joinPlanner) armPaths(at int, conditions []nodes.Node, known uint64) []*path {
	for _, n := range conditions {
		or, ok := n.(*nodes.BoolExpr)
		if !ok || or.Boolop != nodes.OR_EXPR || !c.db.rules.BitmapOr {
			continue
		}
		var paths []*path
		for _, bounds := range c.arms(or) {
			if p, score := pathTo(c.binder.scope.parts[at], at, bounds, known); score > 0 {
				paths = append(paths, p)
			}
		}
		if len(paths) == or.Args.Len() {
			return paths
		}
	}
	return nil
}

// usesArms reports whether a step searches its arms instead of scanning the table. A scan that can
// stop early is kept.
func (r *reader) usesArms(s *step, wanted int) bool {
	if s.arms == nil || r.run.session.txn.hidden != nil || r.run.engine.ScansSequentially(s.path.table) {
		return false
	}
	r.run.caveatIf(wanted > 0, scanCaveat("OR", s.path.table))
	return wanted == 0 && s.path.index.primary() && !s.path.backward
}

// armRows is partRows for such a step. Like a bitmap scan, it reads each row once, in key order, and
// does not lock it.
func (r *reader) armRows(s *step, f *frame, next func(rows int64) bool) bool {
	t := s.path.table
	var rows []interval
	flags := r.run.engine.SearchFlags(&t.key) & txnproto.TableRow
	for _, p := range s.arms {
		r.run.noteAccess(r.run.engine.ChoosePath(p))
		r.access.eachInterval(p, f, 0, func(keys interval, _ int) bool {
			if p.index.primary() {
				rows, flags = append(rows, keys), r.run.engine.SearchFlags(p.index)
				return true
			}
			return r.access.rows(keys, 0, nil, r.run.engine.SearchFlags(p.index), func(entry *txnproto.Row) bool {
				rows = append(rows, interval{txnproto.Key(entry.Value), txnproto.Key(entry.Value) + 1})
				return true
			})
		})
	}
	return !slices.ContainsFunc(disjoint(rows), func(keys interval) bool {
		return !r.access.rows(keys, 0, nil, flags, func(row *txnproto.Row) bool {
			f.found[s.part], f.rows[s.part] = foundAt(row, false), r.db.columnsOf(t, row)
			return next(1)
		})
	})
}
