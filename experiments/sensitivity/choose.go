package sensitivity

import (
	"fmt"
	"slices"

	"interleave/experiments/search"
	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/sim/spec"
)

// chooseTrials gives each question the alternatives that the arguments of --vary name or, without any, all that its
// settings and parameters declare. It also gives it a ladder of loads.
func chooseTrials(questions []*question, o Options) error {
	var runs []spec.Run
	for _, q := range questions {
		if q.given = q.newTrial(spec.Alternative{}); q.given.refusal != nil {
			return q.given.refusal
		}
		q.identities = map[string]bool{q.given.identity(): true}
		for i := range q.rows {
			runs = append(runs, q.rows[i].base)
		}
	}
	variables, err := assumptions(questions[0].sampler.spec, &runs[0]).Resolve(o.Vary, runs)
	if err != nil {
		return message.ErrorIn("vary", "%w", err)
	}
	var named []string
	for _, v := range variables {
		if err := addNamed(questions, v); err != nil {
			return message.ErrorIn("vary", "%w", err)
		}
		named = append(named, v.Matches...)
	}
	for _, q := range questions {
		q.chooseLadder(named)
		q.findFixed()
		q.addDeclared(named == nil, o.DesignChoices)
	}
	return nil
}

// chooseLadder lets the question search over load, unless it has no ranking, is at peak load, or --vary names the load.
func (q *question) chooseLadder(named []string) {
	s := q.sampler.spec
	if l := newLadder(s, &q.rows[0].base); len(q.rows) > 1 && !q.rows[0].base.Peak && !slices.Contains(named, l.setting) {
		l.combine, q.ladder = named == nil && !s.GivenFor(&q.rows[0].base, l.setting), l
	}
}

// searchesOver reports whether a setting is the load that the question's ladder varies.
func (q *question) searchesOver(setting string) bool {
	return q.ladder != nil && q.ladder.setting == setting
}

// findFixed records the given settings and parameters that have one value in all rows and in all trials so far.
func (q *question) findFixed() {
	var given, varied []spec.Change
	for _, t := range q.trials {
		varied = append(varied, t.Changes...)
	}
	for i := range q.rows {
		given = append(given, q.sampler.spec.GivenAssumptions(&q.rows[i].base)...)
	}
	for _, c := range given {
		differs := slices.ContainsFunc(slices.Concat(given, varied), func(o spec.Change) bool { return o.Name() == c.Name() && o.Value != c.Value })
		if name := names.Shown(c.Name()); !differs && !q.searchesOver(c.Name()) && !slices.Contains(q.fixed, name) {
			q.fixed = append(q.fixed, name)
		}
	}
}

// addDeclared adds the alternatives that the settings and parameters declare: the assumptions, the design choices or both.
func (q *question) addDeclared(assumptions, designChoices bool) {
	if !assumptions && !designChoices {
		return
	}
	var seen []spec.Alternative
	for i := range q.rows {
		for _, a := range q.sampler.spec.Alternatives(&q.rows[i].base) {
			if q.searchesOver(a.Changes[0].Setting) || slices.ContainsFunc(seen, func(o spec.Alternative) bool { return slices.Equal(o.Changes, a.Changes) }) {
				continue
			}
			seen = append(seen, a)
			t := q.newTrial(a)
			q.addAs(t, assumptions, designChoices)
			if t.isDesignChoice() && !designChoices && slices.Contains(t.changed, true) {
				q.omitted++
			}
		}
	}
}

// addAs adds a trial as an assumption, for the rows whose protocol it leaves alone, and as a design choice for the
// others. The arguments say which of the two are wanted. It returns the trials that it has added.
func (q *question) addAs(t *trial, assumption, designChoice bool) (added []*trial) {
	rest := t.withoutRedesignedRows()
	if assumption && (!t.isDesignChoice() || rest.canChangeOrder()) && q.add(rest) {
		added = append(added, rest)
	}
	if designChoice && t.isDesignChoice() && q.add(t) {
		added = append(added, t)
	}
	return added
}

// assumptions allows every parameter, and the settings that have alternatives in a run r of s.
func assumptions(s *spec.Spec, r *spec.Run) search.Scope {
	return search.Scope{
		Want: "a setting of a run, or a parameter of a selected protocol or of the workload",
		Refuse: func(name string) (err error) {
			if slices.Contains(spec.RunSettings(), name) {
				_, err = s.AlternativesTo(r, name, "")
			}
			return err
		},
	}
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
			for _, a := range alternatives {
				added = append(added, q.addAs(q.newTrial(a), true, true)...)
			}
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
