package postgres

import (
	"fmt"

	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/plan"
)

// LimitReached records the plans under which a query that has stopped at its LIMIT could have found other
// rows. A query that has run out of rows would find the same ones under any plan.
func (en *engine) LimitReached(q *plan.Query) {
	plans := &en.DB.Plans
	if q.Rescannable {
		plans.Add(exec.RescannedSubquery, en.Run.Statement.Source, true, func() (string, string) {
			return "with a repeated subquery", fmt.Sprintf(`"%s" can change more rows than its LIMIT: depending on the query plan, `+
				"PostgreSQL runs the locking subquery again for each outer row. Move it into a WITH query, which runs once", exec.Excerpt(en.Run.Statement))
		})
	}
	if q.LimitsUnordered() {
		plans.Add(exec.LimitInHeapOrder, en.Run.Statement.Source, false, func() (string, string) {
			return "with rows in heap order", fmt.Sprintf(`"%s" leaves it to the query plan which rows its LIMIT takes, `+
				"and PostgreSQL often finds updated rows last: order it by a unique key", exec.Excerpt(en.Run.Statement))
		})
	}
}
