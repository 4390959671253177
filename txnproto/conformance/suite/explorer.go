package suite

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"interleave/internal/base/protofile"
	"interleave/internal/base/userbug"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/history"
	"interleave/txnproto/internal/mockhost"
)

// An explorer runs schedules with the freedoms that the engine has under a protocol's declarations, and judges them. Its
// searches return their first failure, shrunk.
type explorer struct {
	p        *txnproto.Protocol
	under    *txnproto.Protocol // p under its parameters
	params   txnproto.Params
	level    history.Level
	search   property.Search
	freedoms mockhost.Freedoms
	searched *property.Coverage
	// setup is nil in the suite, and has the caller's shards, rows and parameters under RunCase and RunLoad.
	setup *mockhost.Config

	// A search sets the following in its copy of the explorer.
	demands mockhost.Demands
	// visit, unless nil, sees each execution that has passed.
	visit func(*mockhost.Execution, *history.Result)
	// terse leaves a failure as it was found.
	terse bool
	// traces records the calls of a protocol in a file.
	traces bool
}

func newExplorer(p *txnproto.Protocol, search property.Search) (explorer, error) {
	level, errLevel := history.ParseLevel(p.Promise)
	params, errParams := txnproto.NewParams(p.Name, p.Params, nil)
	if err := cmp.Or(errLevel, errParams); err != nil {
		return explorer{}, err
	}
	return explorer{params: params, level: level, search: search, searched: &property.Coverage{}}.of(p), nil
}

// of returns the explorer for the same controller with other declarations.
func (x explorer) of(p *txnproto.Protocol) explorer {
	x.p, x.under = p, p.Under(x.params)
	p = x.under
	x.freedoms = mockhost.Freedoms{
		Steps: mockhost.AllSteps, Buffering: p.Writes != txnproto.WritesImmediate, ReadOnly: p.TellReadOnly,
		Pipelining: !p.Sequenced && !p.Declares,
		Skew:       p.Draws != 0 && !p.Draws.InOrder(),
		Scans:      protofile.Scans(p.Name), SQL: protofile.Scans(p.Name), WaitClauses: p.WaitClauses,
	}
	if !protofile.Recovers(p.Name) || x.search.Waives(propertyRecovery) {
		return x.withoutLeaderChanges()
	}
	return x
}

func (x explorer) isCoarse() bool { return x.under.Coarse != nil && x.under.Coarse(x.params) > 0 }

func (x explorer) withoutLeaderChanges() explorer {
	x.freedoms.Steps = x.freedoms.Steps.Without(mockhost.StepLeader)
	return x
}

func (x explorer) demanding(d mockhost.Demands) explorer {
	x.demands = d
	return x
}

// confine returns a schedule within the scope of the search. REQUIRES: no step names a shard beyond that.
func (x explorer) confine(s mockhost.Schedule) mockhost.Schedule {
	s.Shards = min(s.Shards, cmp.Or(x.search.Shards, s.Shards))
	s.Coarse = s.Coarse || x.isCoarse() || x.search.Waives(propertyConflicts)
	s.Delays = s.Delays || x.under.Polls || x.search.Waives(propertyWakeups)
	// The check of deadlocks knows only which of the suite's rows are absent, and so may be covered by the lock of a gap.
	s.Coarse = s.Coarse || x.setup != nil
	return s
}

func (x explorer) newExecution(s mockhost.Schedule) *mockhost.Execution {
	e := mockhost.NewExecution(x.p, x.confine(s))
	e.Traces, e.Setup = x.traces, x.setup
	return e
}

// try runs a schedule.
func (x explorer) try(s mockhost.Schedule) (*mockhost.Execution, error) {
	e := x.newExecution(s)
	return e, x.judge(e, e.Run)
}

// One in so many small schedules is probed for leaks, which takes about half as long again.
const probeEvery = 4

// random tries so many random schedules of a shape.
func (x explorer) random(shape mockhost.Shape, count int) error {
	stream := x.stream(shape)
	for i := range count {
		programs, odds := mockhost.DrawSchedule(stream, x.freedoms, shape)
		e := x.newExecution(programs)
		err := x.judge(e, func() error {
			if err := e.RunAtRandom(odds); err != nil || !x.demands.Alone || shape == mockhost.Small && i%probeEvery != 0 {
				return err
			}
			return e.Probe()
		})
		if x.searched.Schedules++; err != nil {
			return x.explain(e, err)
		}
	}
	return nil
}

func (x explorer) stream(shape mockhost.Shape) *rng.Stream {
	return rng.Seed(x.search.Seed).Stream(fmt.Sprint("schedules/", shape, "/", x.freedoms.Steps))
}

// errKnown ends an execution that has nothing new to show.
var errKnown = errors.New("known state")

// exhaust tries every order of the steps of a case, with each of the modes of execution that can change it.
func (x explorer) exhaust(programs mockhost.Schedule, steps mockhost.StepKinds, aborts bool) error {
	for _, variant := range x.modes(x.confine(programs)) {
		orders := &mockhost.Enumeration{Programs: variant, Steps: steps & x.freedoms.Steps, Aborts: aborts}
		for orders.Next() {
			e := x.newExecution(variant)
			err := x.judge(e, func() error {
				switch complete, err := e.RunNext(orders); {
				case err != nil:
					return err
				case !complete:
					return errKnown
				case x.demands.Alone:
					return e.Probe()
				default:
					return nil
				}
			})
			if err != nil && !errors.Is(err, errKnown) {
				return x.explain(e, err)
			}
		}
		x.searched.Cases++
	}
	return nil
}

// modes returns the programs as they are, and with buffered writes and declared read-only transactions where these apply.
func (x explorer) modes(s mockhost.Schedule) []mockhost.Schedule {
	writers := map[int]bool{}
	for _, step := range s.Steps {
		writers[step.Txn] = writers[step.Txn] || step.Op.Kind.Writes()
	}
	all := []mockhost.Schedule{s}
	if x.freedoms.Buffering && (writers[1] || writers[2]) {
		all = append(all, s)
		all[1].Buffered = true
	}
	if x.freedoms.ReadOnly && (!writers[1] || !writers[len(writers)]) {
		for _, mode := range all {
			mode.ReadOnly = true
			all = append(all, mode)
		}
	}
	return all
}

// judge executes e with run, and checks it.
func (x explorer) judge(e *mockhost.Execution, run func() error) error {
	userbug.Beat()
	e.Demands = x.demands
	err := guarded(func() error {
		if err := run(); err != nil {
			return err
		}
		if err := e.CheckDeadlocks(); err != nil {
			return err
		}
		res, err := verify(e.Driver, x.level)
		if err == nil {
			err = e.CheckWriters()
		}
		if err == nil && x.demands.Alone {
			err = leftover(e.Driver)
		}
		if err == nil && x.visit != nil {
			x.visit(e, res)
		}
		return err
	})
	if errors.As(err, new(*panicError)) && e.Length() > 0 { // A failure in a file has its calls already.
		return fmt.Errorf("%w\n%s", err, e.LatestCalls())
	}
	return err
}

// The limits of shrinking. Each failure of a protocol in a file that is no wrong answer also starts its process again.
const maxShrinkSteps, maxShrinkPanics = 300_000, 30

// explain shrinks a failure, and says which freedoms of the engine it needs.
func (x explorer) explain(failed *mockhost.Execution, failure error) error {
	if bug, ok := errors.AsType[*userbug.Error](failure); x.terse || ok && bug.Unrepeatable {
		return failure
	}
	if x.setup != nil { // No command can replay it, and shrinking would change the caller's shards.
		steps, _ := failed.Transcript()
		return fmt.Errorf("after the steps %v: %w", steps, failure)
	}
	x.visit = nil
	hangs, steps, panics := isHang(failure), 0, 0 // Each repetition of a hang takes seconds.
	fails := func(candidate mockhost.Schedule) bool {
		e, err := x.try(candidate)
		hangs, steps = isHang(err), steps+e.Length()
		if errors.As(err, new(*userbug.Error)) {
			panics++
		}
		if err == nil || hangs || !isSameFailure(err, failure) {
			return false
		}
		failed, failure = e, err
		return true
	}
	mockhost.Shrink(failed.Schedule(), fails, func() bool { return hangs || steps > maxShrinkSteps || panics > maxShrinkPanics })
	s := failed.Schedule()
	if !hangs {
		for _, hint := range x.hints(s, failure) {
			failure = fmt.Errorf("%w\n%s", failure, hint)
		}
	}
	// The textbook's notation has a better view, with the state of the protocol, but that judges only these failures.
	visible := errors.As(failure, new(anomalyError)) || errors.Is(failure, mockhost.ErrStuck)
	if text := failed.Textbook(); text != "" && visible {
		return &replayError{replay{steps: text, onCluster: s.String()}, failure}
	}
	return &replayError{replay{steps: s.String(), onCluster: s.String()}, failure}
}

func isHang(err error) bool {
	bug, ok := errors.AsType[*userbug.Error](err)
	return ok && bug.Hang
}

// isSameFailure tells failures apart, so that shrinking does not slip from one bug or anomaly to another.
func isSameFailure(a, b error) bool {
	anomalyA, _ := errors.AsType[anomalyError](a)
	anomalyB, _ := errors.AsType[anomalyError](b)
	classes := []error{
		mockhost.ErrStuck, mockhost.ErrFalseDeadlock, mockhost.ErrNeedlessDeadlock, mockhost.ErrUnorderedWrites,
		mockhost.ErrFalseConflict, mockhost.ErrLostWakeup, mockhost.ErrFalseTimeout, mockhost.ErrLeak,
	}
	return isPanic(a) == isPanic(b) && anomalyA.title == anomalyB.title &&
		!slices.ContainsFunc(classes, func(class error) bool { return errors.Is(a, class) != errors.Is(b, class) })
}

// hints explains what is left in a shrunk schedule, beyond the steps of a textbook.
func (x explorer) hints(s mockhost.Schedule, failure error) (hints []string) {
	add := func(applies bool, inGo, inFile string) {
		if applies {
			hints = append(hints, mockhost.Term(x.p, inGo, cmp.Or(inFile, inGo)))
		}
	}
	add(s.Shards > 1, "The shards s1, s2, … have the keys in turn, and a controller each.", "")
	add(s.Buffered, "Writes arrive with the commit, as Protocol.Writes allows, so one shard can prepare before another has seen its writes.",
		"Writes arrive with the commit, as the declaration writes allows, so one shard can prepare before another has seen its writes.")
	add(s.Pipelined, "As under --pipeline, a transaction can wait on several shards at once.", "")
	add(s.ReadOnly, "It fails with declared read-only transactions.", "")
	add(s.Skewed, "Timestamps come from clocks, so a transaction can begin with an older one than that of the last.", "")
	add(s.Has(mockhost.StepInstall), "The writes of a prepared transaction can be read before its Finish.",
		"The writes of a prepared transaction can be read before its finish.")
	add(s.Has(mockhost.StepLeader), "A new leader has lost all state: see txnproto.Recoverer and Host.NewestTS.",
		"A new leader has lost all state: see recover, horizon and reset.")
	add(x.freedoms.Steps.Has(mockhost.StepLeader) && !s.Has(mockhost.StepLeader), "It fails without a leader change too.", "")
	declares := x.under.DropReadOnly || x.under.Reads != txnproto.ReadsAsked
	// Without the shortcuts, a new leader aborts more.
	if declares && errors.As(failure, new(anomalyError)) && !s.Has(mockhost.StepLeader) {
		_, err := x.of(declaration{}.applyReads(x.p)).try(s)
		add(err == nil, "Read-only branches finish too early: this passes with Protocol.DropReadOnly and Protocol.Reads unset.",
			"Read-only branches finish too early: this passes without the declaration reads.")
	}
	return hints
}
