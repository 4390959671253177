package sensitivity

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/experiment/search"
	"interleave/sim/spec"
)

// row is one of the protocols of a question.
type row struct {
	name string
	base spec.Run
}

// trial is a question under one alternative.
type trial struct {
	spec.Alternative
	parts []*trial // the two alternatives of a combination

	runs     []*spec.Run // by row; nil if the row refuses the alternative
	changed  []bool      // by row: its run differs from that under the given settings
	refusal  error       // of the first row that refuses
	screened []int       // by row: the number of screening seeds
	findings []finding   // by lead
	// confirmation is the stage at which the apparent reversals are tested, and confirmed has its seeds by row.
	confirmation stage
	confirmed    []int
}

func (t *trial) flags() string { return t.settings().String() }

// settings refers to the settings that the trial changes, with their values.
func (t *trial) settings() message.Message {
	var all []message.Message
	for _, c := range t.Changes {
		all = append(all, c.Message())
	}
	return message.Join(all, " ")
}

// identity is the same for trials that have the same runs.
func (t *trial) identity() string {
	var all []string
	for _, r := range t.runs {
		if r == nil {
			all = append(all, t.flags())
		} else {
			all = append(all, r.Identity())
		}
	}
	return strings.Join(all, "\x00")
}

func (t *trial) has(p pair) bool { return t.runs[p.first] != nil && t.runs[p.second] != nil }

// screenPair returns the samples that give the rows of a pair at least so many screening seeds.
func (t *trial) screenPair(p pair, seeds int) []sample {
	return t.samples(p, screening, t.screened, seeds)
}

// confirmPair is like screenPair, for the fresh seeds.
func (t *trial) confirmPair(p pair, seeds int) []sample {
	return t.samples(p, t.confirmation, t.confirmed, seeds)
}

func (t *trial) samples(p pair, s stage, counts []int, seeds int) (all []sample) {
	for _, row := range []int{p.first, p.second} {
		counts[row], all = max(counts[row], seeds), append(all, sample{t.runs[row], s, seeds})
	}
	return all
}

// newTrial applies an alternative to each row.
func (q *question) newTrial(a spec.Alternative) *trial {
	n := len(q.rows)
	t := &trial{Alternative: a, runs: make([]*spec.Run, n), changed: make([]bool, n), screened: make([]int, n), confirmation: fresh, confirmed: make([]int, n)}
	for i := range q.rows {
		r, err := q.sampler.vary(&q.rows[i].base, a.Changes)
		switch {
		case err == nil:
			t.runs[i], t.changed[i] = &r, q.given != nil && r.Identity() != q.given.runs[i].Identity()
		case t.refusal == nil:
			t.refusal = err
		}
	}
	return t
}

// add adds a trial, unless it has no effect or repeats another.
func (q *question) add(t *trial) bool {
	id := t.identity()
	if q.identities[id] {
		return false
	}
	q.identities[id], q.trials = true, append(q.trials, t)
	return true
}

// chooseTrials gives each question the alternatives that the arguments of --vary name or, without any, all that its
// settings and parameters declare.
func chooseTrials(questions []*question, args []string) error {
	var runs []spec.Run
	for _, q := range questions {
		if q.given = q.newTrial(spec.Alternative{}); q.given.refusal != nil {
			return q.given.refusal
		}
		q.identities = map[string]bool{q.given.identity(): true}
		for i := range q.rows {
			if runs = append(runs, q.rows[i].base); args == nil {
				q.addAll(q.sampler.spec.Alternatives(&q.rows[i].base))
			}
		}
	}
	variables, err := assumptions(questions[0].sampler.spec, &runs[0]).Resolve(args, runs)
	if err != nil {
		return fmt.Errorf("vary: %w", err)
	}
	for _, v := range variables {
		if err := addNamed(questions, v); err != nil {
			return fmt.Errorf("vary: %w", err)
		}
	}
	return nil
}

// assumptions allows every parameter, and the settings that have alternatives in a run r of s.
func assumptions(s *spec.Spec, r *spec.Run) search.Scope {
	return search.Scope{
		Want: "a setting of simulate run, or a parameter of a selected protocol or of the workload",
		Refuse: func(name string) (err error) {
			if slices.Contains(spec.RunSettings(), name) {
				_, err = s.AlternativesTo(r, name, "")
			}
			return err
		},
	}
}

// addAll adds the trials of the alternatives that the question does not have yet, and returns them.
func (q *question) addAll(alternatives []spec.Alternative) (added []*trial) {
	for _, a := range alternatives {
		if slices.ContainsFunc(q.trials, func(t *trial) bool { return slices.Equal(t.Changes, a.Changes) }) {
			continue
		}
		if t := q.newTrial(a); q.add(t) {
			added = append(added, t)
		}
	}
	return added
}

// addNamed adds the alternatives to one setting or parameter. It must change a run, and some row must accept each
// value that the user lists.
func addNamed(questions []*question, v search.Variable) error {
	effective := false
	for _, q := range questions {
		var added []*trial
		for i := range q.rows {
			alternatives, err := v.Alternatives(q.sampler.spec, &q.rows[i].base)
			if err != nil {
				return err
			}
			added = append(added, q.addAll(alternatives)...)
		}
		for _, t := range added {
			switch {
			case slices.Contains(t.changed, true):
				effective = true
			case v.Values != "":
				return t.refusal
			}
		}
	}
	switch {
	case !effective && v.Values == "":
		return fmt.Errorf("%s has no usual alternative that changes a run: want %[1]s=VALUES, or another setting", v.Name)
	case !effective:
		return fmt.Errorf("%s=%s changes no run, or repeats other values: want other values, or a setting that these runs use", v.Name, v.Values)
	default:
		return nil
	}
}
