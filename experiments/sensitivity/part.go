package sensitivity

import "interleave/experiments/search"

// RunPart executes a part's share of the runs of Run. The parts divide the questions, and then the alternatives of
// each and the two directions of its search over load. Every part of a question needs its ranking. The stages that
// compare alternatives with each other, or that depend on the number of tests, are left to Run.
func (p *Plan) RunPart(execute search.Executor, part search.Part) error {
	for i, q := range p.questions {
		if share, ok := part.Within(i, len(p.questions)); ok {
			if err := q.analyzePart(execute, share); err != nil {
				return err
			}
		}
	}
	return nil
}

func (q *question) analyzePart(execute search.Executor, part search.Part) error {
	q.sampler.reset(part.OwnFirst(execute))
	if part.Count <= 1 {
		return q.analyze()
	}
	if err := q.rank(); err != nil {
		return err
	}
	q.sampler.runs.Execute, q.trials = execute, search.Select(part, q.trials)
	if err := q.screen("screening", q.trials); err != nil {
		return err
	}
	if q.ladder != nil {
		for _, up := range search.Select(part, []bool{true, false}) {
			if _, err := q.climb(up); err != nil {
				return err
			}
		}
	}
	return q.confirm()
}
