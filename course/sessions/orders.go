package sessions

import (
	"fmt"

	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads/sql"
)

// MaxOrders limits the permutations.
const MaxOrders = 20_000

// AllOrders returns every interleaving that preserves the order of each session's steps. It fails if there are more
// than MaxOrders.
func (s *Script) AllOrders() ([][]int, error) {
	bySession := make([][]int, len(s.Sessions))
	for i, x := range s.Steps {
		bySession[x.Session] = append(bySession[x.Session], i)
	}
	if countOrders(bySession) > MaxOrders {
		return nil, fmt.Errorf("%s: more than %d interleavings of %d steps: want fewer steps, or explicit permutations", s.File, MaxOrders, len(s.Steps))
	}
	var all [][]int
	order := make([]int, 0, len(s.Steps))
	next := make([]int, len(bySession))
	var add func()
	add = func() {
		if len(order) == len(s.Steps) {
			all = append(all, append([]int(nil), order...))
			return
		}
		for i := range bySession {
			if next[i] == len(bySession[i]) {
				continue
			}
			order = append(order, bySession[i][next[i]])
			next[i]++
			add()
			next[i]--
			order = order[:len(order)-1]
		}
	}
	add()
	return all, nil
}

// RunOrders runs the interleavings under a named protocol. protocols is the total number of protocols,
// which is needed to estimate the memory of all the results. To save memory, only the first result with each outcome
// keeps its Trace.
func (s *Script) RunOrders(name string, given map[string]string, orders [][]int, protocols int) ([]*Result, error) {
	p, err := spec.ControllerNamed(name)
	if err != nil {
		return nil, err
	}
	params, err := txnproto.NewParams(name, p.Params, given)
	if err != nil {
		return nil, err
	}
	type outcome struct {
		summary    string
		infeasible bool
	}
	seen := map[outcome]bool{}
	var runs []*Result
	for _, order := range orders {
		r, err := s.Run(p, params, sql.DialectOf(name), order)
		if err != nil {
			return nil, err
		}
		if err := s.CheckRuns(r, protocols*len(orders)); err != nil {
			return nil, err
		}
		o := outcome{r.Summary(), r.Impossible}
		if seen[o] {
			r.Trace = nil
		}
		seen[o] = true
		runs = append(runs, r)
	}
	return runs, nil
}

// CheckRuns refuses a number of runs whose results, each as large as sample, would take too much
// memory together.
func (s *Script) CheckRuns(sample *Result, runs int) error {
	const limit = 10_000_000 // statements and result rows, over all permutations and protocols
	rows := len(sample.Events)
	for i := range sample.Events {
		rows += len(sample.Events[i].Rows)
	}
	for _, t := range sample.Final {
		rows += len(t.Rows)
	}
	if rows*runs > limit {
		return fmt.Errorf("%s: %d runs with %d statements and result rows each exceed the limit of %d: want fewer protocols, interleavings or rows", s.File, runs, rows, limit)
	}
	return nil
}

// countOrders returns the number of interleavings, which is a multinomial coefficient. It stops early with a number
// above MaxOrders.
func countOrders(bySession [][]int) int {
	n, all := 1, 0
	for _, steps := range bySession {
		for i := range steps {
			all++
			n = n * all / (i + 1)
			if n > MaxOrders {
				return n
			}
		}
	}
	return n
}

// Worst runs the interleavings, and returns the result with the highest severity. It returns nil if no feasible
// interleaving has an anomaly or an error.
func (s *Script) Worst(orders [][]int, run func(order []int) (*Result, error)) (*Result, error) {
	var worst *Result
	highest := 0
	for _, order := range orders {
		r, err := run(order)
		if err != nil {
			return nil, err
		}
		if n := r.severity(); n > highest && !r.Impossible {
			worst, highest = r, n
		}
	}
	return worst, nil
}

// severity ranks an anomaly that affects the final state above any other anomaly, and that above an error. Among
// equals, the result with fewer waits ranks higher, because it is easier to follow.
func (r *Result) severity() int {
	const anomaly, failure = 1 << 20, 1 << 10
	n := 0
	for _, a := range r.Anomalies {
		if affectsFinalState(a) {
			n = 2 * anomaly
		}
		n = max(n, anomaly)
	}
	for i := range r.Events {
		switch e := &r.Events[i]; {
		case e.Error != "" && n == 0:
			n = failure
		case e.Waits && n > 0:
			n--
		}
	}
	return n
}
