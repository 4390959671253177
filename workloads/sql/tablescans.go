package sql

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"interleave/internal/base/input"
)

// Once ANALYZE has run, PostgreSQL scans a table instead of using its indexes if the table is small, or
// if a statement reads much of it. A serializable transaction then takes a predicate lock on the whole
// table, and conflicts with all its writers.

// heap estimates the size of a table as the planner sees it, and records its serializable accesses.
type heap struct {
	sampled     bool
	sampleRows  int // the first initial rows, and those inserted since
	sampleBytes int64
	added       int // inserted rows less deleted ones
	resized     bool
	searched    bool // while it was small, where an index could be used
	written     bool
}

// wideSearch is a statement that reads so much of a table that a scan may be cheaper.
type wideSearch struct {
	statement Source
	table     string
}

func (h *heap) sample(row []Value) {
	const rowHeader = 28 // with the line pointer
	h.sampleRows++
	h.sampleBytes += rowHeader + rowBytes(row, 4)
}

// cheaperToScan compares a scan of a table with lookups in an index that find some rows, at
// PostgreSQL's default costs (manual, sec. 20.7.2). It assumes that these rows are scattered.
func (d *catalogDB) cheaperToScan(t *table, lookups, found int) bool {
	const (
		pageBytes    = 8168
		indexPage    = 367    // entries
		randomPage   = 4      // cost; a sequential one costs 1
		descent      = 0.3    // of the index
		scannedRow   = 0.0125 // cpu_tuple_cost and cpu_operator_cost
		fetchedRow   = 0.0175 // and cpu_index_tuple_cost
		sampleOfRows = 100
	)
	h := &t.heap
	if !d.startsWithAtMost(t, indexPage*(lookups+1)+4*found-h.added) { // beyond this an index always wins
		return false
	}
	for k, ok := d.From(t.key.start()); !h.sampled && ok && k < t.key.end() && h.sampleRows < sampleOfRows; k, ok = d.From(k + 1) {
		row := d.rows.Get(k)
		h.sample(d.columnsOf(t, &row))
	}
	h.sampled = true
	rows := max(t.counted+h.added, 1)
	pages := float64(h.sampleBytes*int64(rows)/int64(max(h.sampleRows, 1))/pageBytes + 1)
	heapCost := float64(randomPage)
	if fetched := min(float64(found), pages); found > 1 { // a bitmap scan reads nearby pages sequentially
		heapCost = float64(fetched * (randomPage - float64((randomPage-1)*math.Sqrt(fetched/pages))))
	}
	indexPages := min(lookups+found/indexPage, rows/indexPage+2)
	search := float64(randomPage*indexPages) + float64(descent*float64(lookups)) + heapCost + float64(fetchedRow*float64(found))
	return pages+float64(scannedRow*float64(rows)) <= search
}

func (d *catalogDB) isSmall(t *table) bool { return d.cheaperToScan(t, 1, 1) }

// RowCounted counts a row that a simulated transaction inserts (n = 1) or deletes (n = -1). It ignores
// rollbacks, which leave a dead row on the server.
func (en *pgEngine) RowCounted(t *table, row []Value, n int) {
	h := &t.heap
	h.sample(row)
	h.added, h.resized = h.added+n, true
}

// mayScan reports whether the planner is free to scan a table, in a transaction where that matters.
func (en *pgEngine) mayScan() bool {
	return en.serializable() && en.run.session.settings.scans.sequential != turnedOff && en.run.statement != nil
}

// prefersTableScan reports whether an adverse plan, or the one given to UsePlan, scans a table.
func (en *pgEngine) prefersTableScan(t *table) bool {
	plans := &en.db.plans
	return (plans.adverse || plans.chosen.ScansTables()) && en.mayScan() &&
		(en.db.isSmall(t) || slices.Contains(plans.wide, wideSearch{en.run.statement.Source, t.name}))
}

// noteSearch records a complete search of an index, if the planner may prefer a scan.
func (en *pgEngine) noteSearch(t *table, lookups, found int) {
	if max(lookups, found) < 2 || !en.mayScan() {
		return
	}
	plans, search := &en.db.plans, wideSearch{en.run.statement.Source, t.name}
	if len(plans.wide) < maxOtherPlans && !slices.Contains(plans.wide, search) && !en.db.isSmall(t) && en.db.cheaperToScan(t, lookups, found) {
		plans.wide = append(plans.wide, search)
	}
}

// ScanCaveat warns if serializable transactions have searched and written a table that PostgreSQL
// may scan sequentially after ANALYZE. Otherwise it returns "".
func (s *pgServer) ScanCaveat() string {
	d := s.db
	var small, wide, kinds []string
	for _, t := range d.tables {
		switch h := &t.heap; {
		case !h.written:
		case h.searched && d.isSmall(t):
			if t.counted > 1 || h.resized { // a lock on a table of one row covers no more than one on the row
				small = append(small, t.name)
			}
		case slices.ContainsFunc(d.plans.wide, func(w wideSearch) bool { return w.table == t.name }):
			wide = append(wide, t.name)
		}
	}
	if small != nil {
		kinds = append(kinds, "small tables ("+strings.Join(small, ", ")+")")
	}
	if wide != nil {
		kinds = append(kinds, "tables of which a statement reads much ("+strings.Join(wide, ", ")+")")
	}
	if kinds == nil {
		return ""
	}
	text := "index scans are assumed, but after ANALYZE PostgreSQL scans %s sequentially " +
		"and aborts more serializable transactions (compare with --param enable_indexscan=off)"
	if d.plans.adverse {
		text = "%s were scanned sequentially, as PostgreSQL does after ANALYZE; " +
			"with index scans fewer serializable transactions abort (compare with --param plan=assumed)"
	}
	return input.Printable(fmt.Sprintf(text, strings.Join(kinds, " and ")) +
		". Row locks at read committed do not depend on the scan; SET enable_seqscan = off avoids it")
}
