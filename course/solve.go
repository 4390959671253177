package course

import (
	"cmp"
	"errors"
	"slices"

	"interleave/course/exercise"
	"interleave/course/repcrec"
	"interleave/internal/base/exit"
	"interleave/sim/spec"
	"interleave/sim/stepwise/textbook"
	"interleave/txnproto/schedule"
	"interleave/txnproto/schedule/notation"
)

// solveRepCRec runs a file of RepCRec tests. An ambiguous one is also a valid schedule.
func (a *Answer) solveRepCRec(ambiguous bool) error {
	r := a.Request
	if name := r.notForRepCRec(); name != "" {
		return exit.Badf("%s: does not apply to a RepCRec test: want only --protocol, --explain and --format", name)
	}
	in, err := Read(r.File, r.Text, RepCRec)
	if err != nil {
		return exit.Badf("RepCRec test: %w", err)
	}
	protocols := r.listed()
	if !r.Named() {
		var why string
		protocols, why = in.Tests.Implied()
		a.note(why + "; --protocol selects 2pl, 2pl-waitdie or ssi")
	} else if r.All() {
		protocols = in.Protocols()
	}
	// The results are grouped by test and not by protocol, so all protocols run in one call.
	a.Tests, err = in.Tests.Run(protocols, repcrec.Options{Explain: r.Explain})
	if err != nil {
		return exit.Bad(err)
	}
	a.Failed = slices.ContainsFunc(a.Tests, func(t *repcrec.Result) bool { return !t.Serializable })
	if ambiguous && r.JSON {
		a.note(`"repcrec" has the result under RepCRec's rules and "runs" that of a textbook schedule; --rules selects one`)
		return a.solveTextbook()
	}
	if ambiguous {
		a.note("read as a RepCRec test; --rules textbook reads it as a schedule without sites or initial values")
	}
	return nil
}

// solveTextbook answers a schedule or an exercise. A syntax error is a *schedule.SyntaxError.
func (a *Answer) solveTextbook() error {
	r := a.Request
	if r.StartTime != "" {
		return exit.Badf("start-time: applies only to SQL sessions")
	}
	if r.AllOrders {
		return exit.Badf("all-orders: applies only to SQL schedules")
	}
	switch in, err := Read(r.File, r.Text, Textbook); {
	case errors.Is(err, ErrNoOperations):
		return exit.Bad(err)
	case err != nil:
		return err
	case in.Exercise != nil:
		return a.solveExercise(in)
	default:
		return a.solveSchedule(in)
	}
}

func (a *Answer) solveSchedule(in *Input) error {
	r := a.Request
	// A schedule has no default protocol, unless it is also a RepCRec test.
	if name := r.runDetail(); name != "" && !r.Named() && a.Tests == nil {
		return exit.Badf("%s: requires --protocol", name)
	}
	if r.Named() && !r.JSON { // Otherwise the classification includes the warnings.
		for _, warning := range in.Schedule.Warnings() {
			a.note(warning)
		}
	}
	if !r.Classify {
		if err := a.runSchedule(in); err != nil {
			return err
		}
	}
	a.Classification = schedule.Classify(in.Schedule, schedule.Options{})
	return nil
}

func (a *Answer) runSchedule(in *Input) error {
	r := a.Request
	names, err := r.forTextbook()
	if err != nil {
		return err
	}
	params, err := r.paramsFor(names)
	if err != nil {
		return err
	}
	for _, name := range names {
		x, err := in.Run(name, r.options(params[name]))
		if err != nil {
			return exit.Bad(err)
		}
		if x.Textbook != nil {
			a.Textbook = append(a.Textbook, x.Textbook)
		}
		if x.Simulated == nil {
			a.CommitBit = x.Textbook
			// A deadlock under the textbook's rules is a failure only if the user has named them.
			a.Failed = a.Failed || x.Textbook.Stuck && !r.All()
			continue
		}
		a.Simulated = append(a.Simulated, x.Simulated)
		if p, _ := spec.ProtocolNamed(name); r.Starves != nil && p != nil && p.System == nil && x.Simulated.AbortsOlder() {
			x.Simulated.Starves = r.Starves(p, params[name])
		}
		a.Failed = a.Failed || !x.Simulated.Kept || x.Simulated.Stuck || x.Simulated.Starves
	}
	switch {
	case len(params[textbook.CommitBit]) > 0:
		return exit.Badf("param: %s has no parameters", textbook.CommitBit)
	case r.Retry && a.Simulated == nil:
		return exit.Badf("retry: does not apply to %s, whose rules restart no transaction", textbook.CommitBit)
	case r.Retry && a.CommitBit != nil && !r.All():
		a.note("--retry does not apply to " + textbook.CommitBit + ", whose rules restart no transaction")
	}
	return nil
}

// solveExercise answers a lock exercise or a validation exercise.
func (a *Answer) solveExercise(in *Input) error {
	r, e := a.Request, in.Exercise.Exercise()
	a.Exercise = new(*in.Exercise)
	unsupported := firstUsed(option{"retry", r.Retry}, option{"timeline", r.Diagrams.Timeline != ""})
	if e.Kind == notation.Validation {
		unsupported = cmp.Or(unsupported, firstUsed(option{"classify", r.Classify}), r.firstDiagram())
	}
	if unsupported != "" {
		return exit.Badf("%s: does not apply to a %s exercise", unsupported, a.Exercise.Kind)
	}
	if r.Diagrams.Precedence != "" && a.Exercise.Discipline.Class == nil {
		return exit.Badf("precedence: the exercise has no precedence graph: want reads and writes, or a legal schedule with unlocks")
	}
	// An exercise without an order of its steps cannot run. That is an error only if the user has asked for a run.
	asksForRun := r.Named() || len(r.Params) > 0 || r.runDetail() != ""
	if r.Classify || e.Unordered && !asksForRun {
		return nil
	}
	return a.runExercise(in)
}

// runExercise runs an exercise under the selected protocols, or under the first that is allowed.
func (a *Answer) runExercise(in *Input) (err error) {
	r, names := a.Request, in.Protocols()
	if !r.Named() {
		names = names[:1]
	} else if !r.All() {
		if names, err = r.forTextbook(); err != nil {
			return err
		}
	}
	params, err := r.paramsFor(names)
	if err != nil {
		return err
	}
	for _, name := range names {
		switch x, err := in.Run(name, r.options(params[name])); {
		case errors.Is(err, exercise.ErrOverlap) && r.All():
			a.note("not run: " + err.Error())
		case err != nil:
			return exit.Bad(err)
		default:
			run := x.Exercise.Runs[0]
			a.Exercise.Runs = append(a.Exercise.Runs, run)
			a.Failed = a.Failed || run.Stuck
		}
	}
	return nil
}
