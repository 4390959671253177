package verify

import (
	"encoding/csv"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/sim/pool/store"
)

// dataRow is a row of data.csv.
type dataRow struct {
	line             int
	key              string // all cells that identify the row
	kind, metric     string
	value, halfWidth string
}

// parseData reads a data.csv. The key of a row has the given columns, or all of them if columns is nil. It
// ignores the leading apostrophes that keep spreadsheets from treating a cell as a formula.
func parseData(text string, columns []string) (header []string, rows []dataRow, err error) {
	records, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil {
		return nil, nil, err
	} else if len(records) < 2 {
		return nil, nil, errors.New("it has no rows")
	}
	if header = records[0]; columns == nil {
		columns = header
	}
	for _, name := range append([]string{"protocol", "kind", "metric", "value", "half_width"}, columns...) {
		if !slices.Contains(header, name) {
			return nil, nil, fmt.Errorf("the column %s is missing", input.Printable(name))
		}
	}
	for i, record := range records[1:] {
		cell := func(name string) string { return strings.TrimPrefix(record[slices.Index(header, name)], "'") }
		var key []string
		for _, name := range columns {
			if name != "value" && name != "half_width" {
				key = append(key, cell(name))
			}
		}
		rows = append(rows, dataRow{i + 2, strings.Join(key, ","), cell("kind"), cell("metric"), cell("value"), cell("half_width")})
	}
	return header, rows, nil
}

// dataChange is a row in which two versions of data.csv differ. A row that one version lacks has the line 0 there.
type dataChange struct{ stored, now dataRow }

// row returns the stored row, or the regenerated one if there is none.
func (c dataChange) row() dataRow {
	if c.stored.line == 0 {
		return c.now
	}
	return c.stored
}

func (c dataChange) onlyInterval() bool {
	return c.stored.line > 0 && c.now.line > 0 && c.stored.value == c.now.value
}

// String describes the change in three lines.
func (c dataChange) String() string {
	show := func(r dataRow) string {
		if r.line == 0 {
			return "(no such row)"
		}
		return input.Printable(fmt.Sprintf("%.200s,%s,%s", r.key, r.value, r.halfWidth))
	}
	return fmt.Sprintf("line %d\n  stored: %s\n  now:    %s", c.row().line, show(c.stored), show(c.now))
}

// diffData compares the data.csv of another build with the one that this build derives from the same results. It
// matches columns by name and rows by their settings, and ignores the columns and metrics that only this build has.
func diffData(stored, regenerated string) (changes []dataChange, err error) {
	columns, old, err := parseData(stored, nil)
	if err != nil {
		return nil, err
	}
	_, now, err := parseData(regenerated, columns)
	if err != nil {
		return nil, err
	}
	unmatched, metrics := map[string][]dataRow{}, map[string]bool{}
	for _, r := range now {
		unmatched[r.key] = append(unmatched[r.key], r)
	}
	for _, r := range old {
		c := dataChange{stored: r}
		if rows := unmatched[r.key]; len(rows) > 0 {
			c.now, unmatched[r.key] = rows[0], rows[1:]
		}
		if metrics[r.metric] = true; !c.onlyInterval() || r.halfWidth != c.now.halfWidth {
			changes = append(changes, c)
		}
	}
	for _, r := range now {
		if metrics[r.metric] && slices.Contains(unmatched[r.key], r) {
			changes = append(changes, dataChange{now: r})
		}
	}
	return changes, nil
}

// checkData checks the data.csv of another build of this release against the stored runs. Every cell must agree.
func (e *experiment) checkData() error {
	var regenerated strings.Builder
	if err := reports.WriteCSV(&regenerated, e.original); err != nil {
		return err
	}
	changes, err := diffData(e.files[store.DataFile], regenerated.String())
	if err != nil {
		return mismatchf("%s cannot be compared with the regenerated file: %v", store.DataFile, err)
	}
	if changes != nil {
		return mismatchf("%s disagrees with the stored runs: %v", store.DataFile, changes[0])
	}
	return nil
}

// checkRunsInData checks that a run file has been neither added nor removed, which no checksum shows. It tells the runs in
// data.csv by their throughput, which every release derives alike.
func (e *experiment) checkRunsInData() error {
	_, rows, err := parseData(e.files[store.DataFile], []string{"class"})
	if err != nil {
		return mismatchf("%s cannot be read: %v", store.DataFile, err)
	}
	rows = slices.DeleteFunc(rows, func(r dataRow) bool { return r.kind != "run" || r.key != metric.All || r.metric != "throughput" })
	for i, stored := range e.stored {
		at := slices.IndexFunc(rows, func(r dataRow) bool {
			throughput, err := strconv.ParseFloat(r.value, 64)
			return err == nil && throughput == stored.Throughput
		})
		if at < 0 {
			return mismatchf("%s is not among the runs of %s", input.Printable(e.names[i]), store.DataFile)
		}
		rows = slices.Delete(rows, at, at+1)
	}
	if len(rows) > 0 {
		return mismatchf("the file of the run in line %d of %s is missing", rows[0].line, store.DataFile)
	}
	return nil
}
