package suite

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/internal/base/userbug"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/txnproto/internal/mockhost"
)

// check is one subtest of the suite.
type check struct {
	name     string
	property string // its group in Suite
	run      func() error
}

// notExercised says why a check has shown nothing, although it has run.
type notExercised string

func (e notExercised) Error() string { return string(e) }

// checks returns those that apply to the protocol, the simple ones first.
func (x explorer) checks() (all []check) {
	add := func(property, name string, run func() error) { all = append(all, check{name, property, run}) }
	addFixed := func(property, name string, run func() error) {
		if !x.search.OnlyRandom {
			add(property, name, run)
		}
	}
	stable := x.withoutLeaderChanges()
	alone := stable.demanding(mockhost.Demands{Alone: true})
	add(propertyAlone, "single transactions", func() error { return alone.random(mockhost.Single, x.share(40)) })
	addFixed(propertyRelease, "release at the end", alone.releases)
	for _, a := range Anomalies() {
		for shards := 1; shards <= min(2, cmp.Or(x.search.Shards, 2)) && (a.Kind != history.G2 || x.freedoms.Scans); shards++ {
			addFixed(a.property(), fmt.Sprintf("interleavings of %s, %d shards", a.Name, shards), func() error {
				return stable.committing(func(x explorer) error { return x.anomaly(&a, shards) })
			})
		}
	}
	addFixed(propertySchedules, "pairs of operations", alone.pairs)
	add(propertySchedules, "random schedules", func() error { return alone.random(mockhost.Small, x.share(1)) })
	addFixed(propertySchedules, "long cycles", alone.cycles)
	add(propertyConflicts, "no contention", stable.disjoint)
	addFixed(propertyWakeups, "cancelled waiter", stable.wakeups)
	addFixed(propertyStarvation, "oldest request", func() error { return oldestSurvives(x.p) })
	add(propertyRandom, "long random schedules", func() error { return alone.random(mockhost.Long, x.share(100)) })
	addFixed(propertyRandom, "long-lived transactions", stable.longLived)
	add(propertyRandom, "long run on hot rows", func() error { return alone.random(mockhost.HotRows, x.search.Schedules/4000) })
	if x.freedoms.Steps.Has(mockhost.StepLeader) {
		add(propertyRecovery, "leader changes", x.demanding(alone.demands).recovery)
	}
	addFixed(propertyCosts, "costs", x.costs)
	return slices.DeleteFunc(all, func(c check) bool { return x.search.Waives(c.property) })
}

// share returns the size of a search that has one schedule for so many small ones.
func (x explorer) share(divisor int) int { return max(1, x.search.Schedules/divisor) }

// committing runs a search, which shows nothing about isolation unless a transaction commits.
func (x explorer) committing(search func(explorer) error) error {
	return x.exercising(search, "no transaction commits", func(e *mockhost.Execution) bool { return len(e.History) > 0 })
}

// exercising runs a search, and returns lack as notExercised unless one of its executions is a witness.
func (x explorer) exercising(search func(explorer) error, lack notExercised, isWitness func(*mockhost.Execution) bool) error {
	exercised := false
	x.visit = func(e *mockhost.Execution, _ *history.Result) { exercised = exercised || isWitness(e) }
	if err := search(x); err != nil || exercised {
		return err
	}
	return lack
}

// scheduleOf returns a schedule that has only programs.
func scheduleOf(shards int, programs ...ops) mockhost.Schedule {
	s := mockhost.Schedule{Shards: shards}
	for i, program := range programs {
		for _, op := range program {
			step := mockhost.Step{Txn: i + 1, Op: op}
			if op == mockhost.RollBack {
				step = mockhost.Step{Kind: mockhost.StepAbort, Txn: i + 1}
			}
			s.Steps = append(s.Steps, step)
		}
	}
	return s
}

// operations returns one of each kind that differs in its locks, on key 1.
func (x explorer) operations() ops {
	all := ops{read(1), write(1), {Kind: txnproto.Modify, Key: 1}, {Kind: txnproto.ReadForUpdate, Key: 1}}
	if x.freedoms.Scans {
		all = append(all, scan(1, 3))
	}
	return all
}

// releases runs one transaction to its commit or abort, which the probe for leaks then follows.
func (x explorer) releases() error {
	for _, op := range append(x.operations(), insert(1), insert(3), txnproto.Op{Kind: txnproto.Delete, Key: 1}) {
		if err := x.exhaust(scheduleOf(1, ops{op}), mockhost.AllSteps, true); err != nil {
			return err
		}
	}
	return nil
}

// pairs tries two transactions of one operation with every kind of step, and one abort by a client.
func (x explorer) pairs() error {
	kinds := x.operations()[:3]
	for i, first := range kinds {
		for _, second := range kinds[max(i, 1):] {
			if err := x.exhaust(scheduleOf(1, ops{first}, ops{second}), mockhost.AllSteps.Without(mockhost.StepAbandon), true); err != nil {
				return err
			}
		}
	}
	return nil
}

// cycleLengths ascend, because a cycle that fails cannot be shrunk. The last is above the limits that a detector may be given.
var cycleLengths = []int{3, 4, 5, 6, 7, 9, 11, 17, 21, 33, 65, 130}

// cycles has each of many transactions write a row, and then that of the next. The waits form a chain, which grows at its head or
// at its tail, and which the last of them closes.
func (x explorer) cycles() error {
	const firstKey = 5 // The rows from here on exist.
	for _, length := range cycleLengths {
		for variant := range 4 {
			s := mockhost.Schedule{Shards: 1 + 2*(variant/2)}
			for i := range length {
				s.Steps = append(s.Steps, mockhost.Step{Txn: i + 1, Op: write(txnproto.Key(firstKey + i))})
			}
			for i := range length {
				s.Steps = append(s.Steps, mockhost.Step{Txn: i + 1, Op: write(txnproto.Key(firstKey + (i+1)%length))})
			}
			if variant%2 == 1 {
				slices.Reverse(s.Steps[length:])
			}
			if e, err := x.try(s); err != nil {
				return x.explain(e, err)
			}
		}
	}
	return nil
}

// interleavings are the steps of the textbooks, and the prepare on each shard.
var interleavings = mockhost.AllSteps.Without(mockhost.StepBegin, mockhost.StepDecide, mockhost.StepInstall, mockhost.StepFinish)

// anomaly checks a's programs. If the protocol lists anomalies, a must occur exactly if it is listed. Otherwise only the
// guaranteed level binds it: the list is optional.
func (x explorer) anomaly(a *Anomaly, shards int) error {
	var example *mockhost.Execution
	visit := x.visit
	x.visit = func(e *mockhost.Execution, res *history.Result) {
		visit(e, res)
		if example == nil && slices.ContainsFunc(res.Anomalies, func(found history.Anomaly) bool { return kindOf(&found) == a.Kind }) {
			example = e
		}
	}
	err := x.exhaust(scheduleOf(shards, a.Programs...), interleavings, false)
	switch listed := slices.Contains(x.p.Anomalies, a.Name); {
	case err != nil:
		return err
	case listed && example == nil:
		return fmt.Errorf("%q is in Protocol.Anomalies, but occurs in no interleaving", a.Name)
	case !listed && example != nil && len(x.p.Anomalies) > 0:
		return fmt.Errorf("%q is not in Protocol.Anomalies, but occurs in the schedule %v", a.Name, example.Schedule())
	}
	return nil
}

func (x explorer) disjoint() error {
	if x.isCoarse() {
		return notExercised("it declares coarse locks")
	}
	x.demands.Disjoint, x.level = true, history.NoLevel // Anomalies belong to the other properties.
	if err := x.random(mockhost.Disjoint, x.share(100)); err != nil {
		return err
	}
	return x.random(mockhost.Ordered, x.share(40))
}

// wakeups has one transaction hold a row, a second wait for it and a third wait behind that one, in each order of ages. The
// second then gives up. If the protocol has timers, the holder also ends, and time passes.
func (x explorer) wakeups() error {
	x.demands.Wakeups = true
	var result error = notExercised("no transaction waits behind one that can give up")
	for _, begins := range []string{"b1 b2 b3", "b1 b3 b2", "b2 b1 b3", "b2 b3 b1", "b3 b1 b2", "b3 b2 b1"} {
		for _, holder := range x.operations() {
			for _, quitter := range x.operations() {
				exercised, err := x.wakeupsBehind(begins, holder, quitter)
				if err != nil {
					return err
				} else if exercised {
					result = nil
				}
			}
		}
	}
	return result
}

func (x explorer) wakeupsBehind(begins string, holder, quitter txnproto.Op) (exercised bool, _ error) {
	for _, waiter := range x.operations() {
		for _, end := range []string{"a2", "tick tick tick", "c1 tick tick", "a1 tick tick"} {
			if quitter.Timeout = 0; end == "tick tick tick" && x.freedoms.WaitClauses {
				quitter.Timeout = mockhost.LockTimeout
			}
			s := scheduleOf(2, ops{holder}, ops{quitter}, ops{waiter})
			s.Steps = slices.Concat(mockhost.MustParseSteps(begins), s.Steps, mockhost.MustParseSteps(end))
			e, err := x.try(s)
			if err != nil {
				return false, x.explain(e, err)
			}
			waited := func(txn int) bool {
				return slices.Contains(e.Decisions(), mockhost.Decision{Txn: txn, Answer: txnproto.Waiting})
			}
			if !waited(2) || len(e.Skipped) > 0 && x.under.Sequenced {
				return exercised, nil
			}
			exercised = exercised || waited(3)
			if !e.SetsTimers() && !x.freedoms.WaitClauses {
				break
			}
		}
	}
	return exercised, nil
}

// recovery changes a leader at every step of a commit on two shards, and then at random.
func (x explorer) recovery() error {
	search := func(x explorer) error {
		update := txnproto.Op{Kind: txnproto.Modify, Key: 0}
		steps := mockhost.AllSteps.Without(mockhost.StepBegin, mockhost.StepInstall)
		if !x.search.OnlyRandom {
			if err := x.demanding(mockhost.Demands{}).exhaust(scheduleOf(2, ops{update, write(1)}, ops{update}), steps, false); err != nil {
				return err
			}
		}
		if err := x.random(mockhost.Small, x.share(1)); err != nil {
			return err
		}
		return x.random(mockhost.Long, x.share(400))
	}
	return x.exercising(search, "no prepared transaction has met a new leader", func(e *mockhost.Execution) bool { return e.Recovered > 0 })
}

// repeats runs random schedules twice, and compares the calls. Their other failures are left to the other checks.
func (x explorer) repeats() error {
	streams := [2]*rng.Stream{x.stream(mockhost.Long), x.stream(mockhost.Long)}
	for round := range x.share(400) {
		freedoms := x.freedoms
		if round%2 == 0 {
			freedoms = x.withoutLeaderChanges().freedoms
		}
		var runs [2]*mockhost.Execution
		for i, stream := range streams {
			programs, odds := mockhost.DrawSchedule(stream, freedoms, mockhost.Long)
			runs[i] = x.newExecution(programs)
			if err := x.judge(runs[i], func() error { return runs[i].RunAtRandom(odds) }); isPanic(err) {
				return err
			}
		}
		if difference := mockhost.Difference(runs[0].Driver, runs[1].Driver); difference != "" {
			return userbug.Nondeterministic(difference)
		}
	}
	return nil
}
