package sql

import "slices"

// RuntimeCaveats returns the caveats that depend on the server or the isolation level, and so appear
// only when a statement runs.
func (d *execDatabase) RuntimeCaveats() []string { return d.caveats }

func (r *run) caveatIf(condition bool, text string) {
	if condition && r.simulated && !slices.Contains(r.db.caveats, text) {
		r.db.caveats = append(r.db.caveats, text)
	}
}

// checkSelectivity flags a search that has read so much of a large table through a secondary index
// that the optimizer may scan the table. The share is MariaDB's, the lower of those in prefersScan.
func (c *cursor) checkSelectivity() {
	if !c.alone || c.index.primary() || c.exact() || c.covering || c.wanted > 0 || c.engine.db.startsWithAtMost(c.table, smallTable) {
		return
	}
	if c.engine.db.startsWithAtMost(c.table, 6*c.visited) {
		c.engine.run.caveatIf(true, "an index search reads over a sixth of table "+c.table.name+"; InnoDB may scan and lock the whole table")
	}
}

// checkServer flags a write on which MariaDB and MySQL differ from the simulator in different ways.
func (en *innodbEngine) checkServer(m *changing) {
	if !en.native {
		return
	}
	if en.checkSubqueries(m); m.query == nil || m.tag == "UPDATE" || m.tag == "DELETE" {
		return
	}
	generates := slices.ContainsFunc(m.table.columns, func(c column) bool { return c.autoIncrement })
	en.run.caveatIf(!en.server.mysql && generates, "the AUTO-INC table lock that MariaDB holds during INSERT … SELECT is not modelled")
}
