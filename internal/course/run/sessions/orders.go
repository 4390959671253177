package sessions

import (
	"fmt"

	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads/sql"
)

// MaxOrders limits the permutations.
const MaxOrders = 20_000

// AllOrders are the orders in which the steps can come where each session keeps its own. The error
// says that there are too many.
func (s *Script) AllOrders() ([][]int, error) {
	own := make([][]int, len(s.Sessions))
	for i, x := range s.Steps {
		own[x.Session] = append(own[x.Session], i)
	}
	if count(own) > MaxOrders {
		return nil, fmt.Errorf("%s: more than %d interleavings of %d steps: want fewer steps, or explicit permutations", s.File, MaxOrders, len(s.Steps))
	}
	var all [][]int
	order := make([]int, 0, len(s.Steps))
	next := make([]int, len(own))
	var add func()
	add = func() {
		if len(order) == len(s.Steps) {
			all = append(all, append([]int(nil), order...))
			return
		}
		for i := range own {
			if next[i] == len(own[i]) {
				continue
			}
			order = append(order, own[i][next[i]])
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
// which is needed to estimate the memory of all the results.
func (s *Script) RunOrders(name string, given map[string]string, orders [][]int, protocols int) ([]*Result, error) {
	p, err := spec.ControllerNamed(name)
	if err != nil {
		return nil, err
	}
	params, err := txnproto.NewParams(name, p.Params, given)
	if err != nil {
		return nil, err
	}
	var runs []*Result
	for _, order := range orders {
		r, err := s.Run(p, params, sql.DialectOf(name), order)
		if err != nil {
			return nil, err
		}
		if err := s.CheckRuns(r, protocols*len(orders)); err != nil {
			return nil, err
		}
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

// count is how many orders there are, the multinomial coefficient, or more than MaxOrders.
func count(own [][]int) int {
	n, all := 1, 0
	for _, steps := range own {
		for i := range steps {
			all++
			if n = n * all / (i + 1); n > MaxOrders {
				return n
			}
		}
	}
	return n
}

// Worst returns the order of those given that shows most of what can go wrong: an anomaly that changes
// what is there in the end, or else an error, with as few waits as can be; nil, when nothing does.
func (s *Script) Worst(orders [][]int, run func(order []int) (*Result, error)) (*Result, error) {
	var worst *Result
	most := 0
	for _, order := range orders {
		r, err := run(order)
		if err != nil {
			return nil, err
		}
		if n := r.harm(); n > most && !r.Impossible {
			worst, most = r, n
		}
	}
	return worst, nil
}

// harm grows with what has gone wrong, and is less where others wait.
func (r *Result) harm() int {
	const anomaly, failure = 1 << 20, 1 << 10
	n := 0
	for _, a := range r.Anomalies {
		if spoilsTables(a) {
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
