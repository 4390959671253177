package sensitivity

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"interleave/experiments/search"
	"interleave/internal/base/message"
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
	// standalone says that the trial takes no part in combinations. distant marks a load beyond the first step of the
	// ladder, which is expensive, and so is run only for the rows of the leads that are still open.
	standalone, distant bool
	ignored             []bool // by lead: it is not tested; nil if all are

	runs       []*spec.Run  // by row; nil if the row refuses the alternative
	identities []string     // of runs
	changed    []bool       // by row: its run differs from that under the given settings
	redesigned []bool       // by row: the alternative alters its protocol; nil if it alters none
	refusal    error        // of the first row that refuses
	screened   []int        // by row: the number of screening seeds
	findings   []assessment // by lead
	// confirmation is the stage at which the apparent reversals are tested, and confirmed has its seeds by row.
	confirmation stage
	confirmed    []int
}

func (t *trial) flags() string { return t.settings().String() }

// settings refers to the settings that the trial changes, with their values.
func (t *trial) settings() message.Message {
	var all []message.Message
	for _, c := range t.Changes {
		all = append(all, search.Reference(c))
	}
	return message.Join(all, " ")
}

// identity is the same for trials that have the same runs.
func (t *trial) identity() string {
	all := slices.Clone(t.identities)
	for i, r := range t.runs {
		if r == nil {
			all[i] = t.flags()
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
	t := &trial{Alternative: a, runs: make([]*spec.Run, n), identities: make([]string, n), changed: make([]bool, n), screened: make([]int, n), confirmation: fresh, confirmed: make([]int, n)}
	for i := range q.rows {
		r, err := q.sampler.vary(&q.rows[i].base, a.Changes)
		switch {
		case err == nil:
			t.runs[i], t.identities[i] = &r, r.Identity()
			t.changed[i] = q.given != nil && t.identities[i] != q.given.identities[i]
		case t.refusal == nil:
			t.refusal = err
		}
		if (err != nil || t.changed[i]) && slices.ContainsFunc(a.Changes, q.rows[i].base.Design().IsAlteredBy) {
			if t.redesigned == nil {
				t.redesigned = make([]bool, n)
			}
			t.redesigned[i], t.standalone = true, true
		}
	}
	return t
}

func (t *trial) isDesignChoice() bool { return t.redesigned != nil }

// withoutRedesignedRows returns the trial as an assumption, in which the rows whose protocol it would alter take no part.
// For example, --commit parallel is an assumption for 2pl and occ, whereas aria has a commit protocol of its own.
func (t *trial) withoutRedesignedRows() *trial {
	if !t.isDesignChoice() {
		return t
	}
	rest := *t
	rest.runs, rest.changed, rest.screened, rest.confirmed = slices.Clone(t.runs), slices.Clone(t.changed), slices.Clone(t.screened), slices.Clone(t.confirmed)
	rest.redesigned, rest.standalone = nil, false
	for i, redesigned := range t.redesigned {
		if redesigned {
			rest.runs[i], rest.changed[i] = nil, false
		}
	}
	rest.refusal = cmp.Or(t.refusal, errDesignChoice)
	return &rest
}

// canChangeOrder reports whether the trial changes a row, and leaves it a rival.
func (t *trial) canChangeOrder() bool {
	rows := slices.DeleteFunc(slices.Clone(t.runs), func(r *spec.Run) bool { return r == nil })
	return len(rows) > 1 && slices.Contains(t.changed, true)
}

var errDesignChoice = errors.New("it would replace a part of the protocol's own design")

// add adds a trial, unless it has no effect or repeats another.
func (q *question) add(t *trial) bool {
	id := t.identity()
	if q.identities[id] {
		return false
	}
	q.identities[id], q.trials = true, append(q.trials, t)
	return true
}
