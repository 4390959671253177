package postgres

import (
	"math"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/value"
)

// cheaperToScan reports whether a sequential scan of t costs no more than the given number of index lookups, which
// together find found rows. It uses PostgreSQL's default costs (manual, sec. 20.7.2), and assumes that the rows are
// scattered over the table.
//
// Once ANALYZE has run, PostgreSQL scans a table if it is small, or if a statement reads much of it. A
// serializable transaction then takes a predicate lock on the whole table, and conflicts with all its writers.
func cheaperToScan(d *catalog.Catalog, t *catalog.Table, lookups, found int) bool {
	const (
		pageBytes    = 8168
		indexPage    = 367    // entries per index page
		randomPage   = 4      // random_page_cost; a sequential page costs 1
		descent      = 0.3    // the cost of descending the index
		scannedRow   = 0.0125 // cpu_tuple_cost plus cpu_operator_cost
		fetchedRow   = 0.0175 // scannedRow plus cpu_index_tuple_cost
		sampleOfRows = 100
	)
	h := &t.Heap
	if !d.HasAtMost(t, indexPage*(lookups+1)+4*found-h.Added) { // on a larger table an index is always cheaper
		return false
	}
	for k, ok := d.From(t.Key.Start()); !h.Sampled && ok && k < t.Key.End() && h.SampleRows < sampleOfRows; k, ok = d.From(k + 1) {
		row := d.Rows.Get(k)
		h.Sample(d.ReadRow(t, &row))
	}
	h.Sampled = true
	rows := max(t.Counted+h.Added, 1)
	pages := float64(h.SampleBytes*int64(rows)/int64(max(h.SampleRows, 1))/pageBytes + 1)
	heapCost := float64(randomPage)
	if fetched := min(float64(found), pages); found > 1 { // a bitmap scan reads nearby pages sequentially
		heapCost = float64(fetched * (randomPage - float64((randomPage-1)*math.Sqrt(fetched/pages))))
	}
	indexPages := min(lookups+found/indexPage, rows/indexPage+2)
	search := float64(randomPage*indexPages) + float64(descent*float64(lookups)) + heapCost + float64(fetchedRow*float64(found))
	return pages+float64(scannedRow*float64(rows)) <= search
}

func isSmall(d *catalog.Catalog, t *catalog.Table) bool { return cheaperToScan(d, t, 1, 1) }

// RowCounted counts a row that a simulated transaction inserts (n = 1) or deletes (n = -1). It ignores
// rollbacks, which leave a dead row on the server.
func (en *engine) RowCounted(t *catalog.Table, row []value.Value, n int) {
	h := &t.Heap
	h.Sample(row)
	h.Added, h.Resized = h.Added+n, true
}

// mayScan reports whether the planner may choose a sequential scan in a serializable transaction, where that
// changes its predicate locks.
func (en *engine) mayScan() bool {
	return en.serializable() && en.Run.Session.Settings.Scans.Sequential != exec.Off && en.Run.Statement != nil
}

// prefersTableScan reports whether t is scanned sequentially because of plan=adverse or the plan given to UsePlan.
func (en *engine) prefersTableScan(t *catalog.Table) bool {
	plans := &en.DB.Plans
	return (plans.Adverse || plans.Chosen.ScansTables()) && en.mayScan() &&
		(isSmall(en.DB.Catalog, t) || slices.Contains(plans.Wide, exec.WideSearch{Statement: en.Run.Statement.Source, Table: t.Name}))
}

// noteSearch records a completed index search for which the planner may prefer a sequential scan.
func (en *engine) noteSearch(t *catalog.Table, lookups, found int) {
	if max(lookups, found) < 2 || !en.mayScan() {
		return
	}
	plans, search := &en.DB.Plans, exec.WideSearch{Statement: en.Run.Statement.Source, Table: t.Name}
	if len(plans.Wide) < exec.MaxOtherPlans && !slices.Contains(plans.Wide, search) && !isSmall(en.DB.Catalog, t) && cheaperToScan(en.DB.Catalog, t, lookups, found) {
		plans.Wide = append(plans.Wide, search)
	}
}

// ScanCaveat warns if serializable transactions have searched and written a table that PostgreSQL
// may scan sequentially after ANALYZE. Otherwise it returns nil.
func (s *server) ScanCaveat() message.Message {
	d := s.db
	var small, wide, kinds []string
	for _, t := range d.Tables {
		switch h := &t.Heap; {
		case !h.Written:
		case h.Searched && isSmall(d.Catalog, t):
			if t.Counted > 1 || h.Resized { // with one row, a table lock is equivalent to a row lock
				small = append(small, t.Name)
			}
		case slices.ContainsFunc(d.Plans.Wide, func(w exec.WideSearch) bool { return w.Table == t.Name }):
			wide = append(wide, t.Name)
		}
	}
	if small != nil {
		kinds = append(kinds, "small tables ("+strings.Join(small, ", ")+")")
	}
	if wide != nil {
		kinds = append(kinds, "tables of which a statement reads much ("+strings.Join(wide, ", ")+")")
	}
	if kinds == nil {
		return nil
	}
	const remark = "Row locks at read committed do not depend on the scan; SET enable_seqscan = off avoids it"
	tables := input.Printable(strings.Join(kinds, " and "))
	if d.Plans.Adverse {
		return message.Sprintf("%s were scanned sequentially, as PostgreSQL does after ANALYZE; "+
			"with index scans fewer serializable transactions abort (compare with %v). %s", tables, message.SettingValue("param", "plan=assumed"), remark)
	}
	return message.Sprintf("index scans are assumed, but after ANALYZE PostgreSQL scans %s sequentially "+
		"and aborts more serializable transactions (compare with %v). %s", tables, message.SettingValue("param", "enable_indexscan=off"), remark)
}
