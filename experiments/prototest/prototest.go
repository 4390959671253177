// Package prototest implements simulate test: the conformance suite, a check of determinism and simulations, for one
// protocol and without go test.
package prototest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/protofile"
	"interleave/internal/base/userbug"
	"interleave/internal/kernel/rng"
	"interleave/reports"
	"interleave/reports/render/suggest"
	"interleave/sim"
	"interleave/sim/fuzz/fuzzer"
	"interleave/sim/pool"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/conformance/suite"
)

const (
	propertyLoad        = "load"
	propertyDeterminism = "determinism"
	propertyFuzz        = "fuzz"

	preventedByFailure = "another failure prevents the check"

	// The fuzzer's cases are few and short, since a protocol in a file is slow. Their number is fixed, so that every
	// machine gives the same verdict.
	fuzzCases, fuzzRequests = 12, 150

	// The large cases follow them. They have largeRequests under the default search, and in proportion to another, up to maxLargeRequests.
	largeRequests, maxLargeRequests = 10_000, 250_000
	// coarseClients suffice to contend for coarse locks. More would all queue for one, which takes long to simulate.
	coarseClients = 8
	// runLimit is no limit in practice, because it would count the time for which a protocol's process waits for a busy machine.
	// A hang is found by hangLimit, or by the supervisor of a file.
	runLimit = 24 * time.Hour

	// maxPrintedSteps is the length of a schedule that still fits a screen and a command. JSON has the longer ones too.
	maxPrintedSteps = 200

	// hangLimit is how long a method of a protocol in Go may take.
	hangLimit = 10 * time.Second
	// maxHangs is the number of hangs, of several seconds each, that may be spent on finding a schedule for one.
	maxHangs = 3
)

// StatusOfAdvice is the last progress of a test, after which its verdict does not change.
const StatusOfAdvice = "testing further declarations"

// Test says what to test.
type Test struct {
	Protocol *txnproto.Protocol
	Params   map[string]string
	Only     string // the name of a property, or "" for all
	Search   property.Search
	// Required has the properties that fail if they are skipped.
	Required []string
	// Further are checked after the properties of every protocol.
	Further []property.Property
	// SuggestsDeclarations repeats the test of a protocol that passes, to find Report.AlsoPasses.
	SuggestsDeclarations bool
	// StopsAtFailure skips the remaining properties after the first failure, except for Further.
	StopsAtFailure bool
	// Quick leaves out the properties that take longer, and all shards but one. A pass then means little.
	Quick bool

	Engine   pool.Engine
	Program  suggest.Program
	Progress func(status string)
	// Plan, unless nil, gets the names of the properties before the first is checked.
	Plan func(names []string)
}

// Run checks the properties in order, and calls each as soon as it has the result of one.
func (t *Test) Run(ctx context.Context, each func(Result)) (*Report, error) {
	p, err := t.withParams()
	if err != nil {
		return nil, exit.Bad(err)
	}
	if t.Quick {
		t.Search.Shards = 1
	}
	checks, err := suite.New(p, t.Search)
	if err != nil {
		return nil, err
	}
	r := newReport(p.Name)
	r.Isolation, r.Seed, r.Scope = p.Promise, t.Search.Seed, t.Search.Scope
	properties, err := t.selected(append(t.withSimulations(ctx, checks.Properties, r), t.Further...))
	if err != nil {
		return nil, err
	}
	if t.Plan != nil {
		t.Plan(namesOf(properties))
	}
	if t.checkAll(ctx, properties, r, each); ctx.Err() != nil {
		return nil, exit.Interrupted("interrupted")
	}
	r.Coverage = *checks.Searched
	if r.Passed && t.SuggestsDeclarations {
		t.Progress(StatusOfAdvice)
		r.AlsoPasses, _ = watched(checks.Declarations) // It gets none if it hangs under one.
	}
	if ctx.Err() != nil {
		return nil, exit.Interrupted("interrupted")
	}
	return r, nil
}

// checkAll adds the results to r, until ctx ends.
func (t *Test) checkAll(ctx context.Context, properties []property.Property, r *Report, each func(Result)) {
	inFile := protofile.Named(t.Protocol.Name) != nil
	hangs := 0
	for i, next := range properties {
		if ctx.Err() != nil {
			return
		}
		t.Progress(fmt.Sprintf("testing %s, %d of %d", next.Name, i+1, len(properties)))
		if inFile && len(t.Further) > 0 && next.Name == t.Further[0].Name { // Their results must not depend on StopsAtFailure.
			hangs = 0
		}
		isRequired := false
		switch {
		case t.Search.Waives(next.Name):
			next.Skipped = property.Waived
		case hangs >= maxHangs:
			next.Skipped = "the protocol hangs, or exhausts its memory"
		case !r.Passed && (next.NeedsPass || t.StopsAtFailure && !t.isFurther(next.Name)):
			next.Skipped = preventedByFailure
		default:
			isRequired = slices.Contains(t.Required, next.Name)
		}
		result := t.check(next)
		if ctx.Err() != nil {
			return
		}
		if result.Status == Skipped && isRequired {
			f := &property.Failure{Text: "it is required, but " + result.Detail, Random: true, Size: longest}
			result = Result{Name: next.Name, Status: Failed, Detail: f.Text, failure: f}
		}
		if f := result.failure; f != nil && f.Hang {
			// Go cannot stop a call, which would also be taken for a hang of the next check.
			if hangs++; f.Schedule != "" || !inFile {
				hangs = maxHangs
			}
		}
		if f := result.failure; next.Name == propertyDeterminism && f != nil && !f.Unrepeatable && !r.Passed {
			result = Result{Name: next.Name, Status: Skipped, Detail: preventedByFailure}
		}
		r.add(result)
		each(result)
	}
}

func (t *Test) isFurther(name string) bool {
	return slices.ContainsFunc(t.Further, func(p property.Property) bool { return p.Name == name })
}

// watched returns the result of f, or an error if a protocol in Go hangs in it.
func watched[T any](f func() T) (result T, _ error) {
	results := make(chan T, 1)
	if err := userbug.Watch(hangLimit, func() error { results <- f(); return nil }); err != nil {
		return result, err
	}
	return <-results, nil
}

// withParams returns the protocol with the parameters as its defaults.
func (t *Test) withParams() (*txnproto.Protocol, error) {
	p := t.Protocol
	if _, err := txnproto.NewParams(p.Name, p.Params, t.Params); err != nil {
		return nil, fmt.Errorf("param: %w", err)
	}
	for _, d := range t.Protocol.Params {
		for _, name := range slices.Sorted(maps.Keys(t.Params)) {
			if input.Choice(name, []string{d.Name}) == d.Name {
				p = conformance.With(p, d.Name, t.Params[name])
			}
		}
	}
	return p, nil
}

// withSimulations adds the checks that need the whole cluster. The fuzzer shrinks a failure only if r has none so far.
func (t *Test) withSimulations(ctx context.Context, all []property.Property, r *Report) []property.Property {
	determinism := &all[slices.IndexFunc(all, func(p property.Property) bool { return p.Name == propertyDeterminism })]
	onMocks := determinism.Check
	determinism.Skipped, determinism.Check = "", func() *property.Failure {
		if onMocks != nil {
			if f := onMocks(); f != nil {
				return f
			}
		}
		return t.repeat(ctx)
	}
	help := "short and long simulations pass their checks"
	return append(all, property.Property{Name: propertyFuzz, Help: help, Check: func() *property.Failure { return t.fuzz(ctx, r) }})
}

func (t *Test) selected(all []property.Property) ([]property.Property, error) {
	if t.Only == "" {
		return slices.DeleteFunc(all, func(p property.Property) bool { return t.Quick && !p.IsQuick }), nil
	}
	for _, p := range all {
		if input.Choice(t.Only, []string{p.Name}) == p.Name {
			return []property.Property{p}, nil
		}
	}
	return nil, exit.Badf("only: %q is not a property: want one of %s", t.Only, strings.Join(namesOf(all), ", "))
}

func namesOf(all []property.Property) (names []string) {
	for _, p := range all {
		names = append(names, p.Name)
	}
	return names
}

func (t *Test) check(p property.Property) Result {
	if p.Skipped != "" {
		return Result{Name: p.Name, Status: Skipped, Detail: p.Skipped}
	}
	switch f, err := watched(p.Check); {
	case err != nil:
		return t.failed(p.Name, &property.Failure{Text: err.Error(), Hang: true})
	case f == nil:
		return Result{Name: p.Name, Status: Passed, Detail: p.Help}
	case f.NotExercised:
		return Result{Name: p.Name, Status: Skipped, Detail: f.Text}
	default:
		return t.failed(p.Name, f)
	}
}

func (t *Test) failed(name string, f *property.Failure) Result {
	r := Result{Name: name, Status: Failed, Detail: f.Text, Schedule: f.Schedule, Summary: f.Summary, failure: f, isFurther: t.isFurther(name)}
	protocol := protofile.GivenPaths(t.Protocol.Name)
	var params []string
	for _, name := range slices.Sorted(maps.Keys(t.Params)) {
		params = append(params, "--param", name+"="+t.Params[name])
	}
	if f.Retry {
		params = append(params, "--retry")
	}
	switch {
	case f.Command != "":
		r.Replay = t.Program.Command(f.Command)
	case f.Schedule != "" && f.Size <= maxPrintedSteps:
		r.Replay = t.Program.With(slices.Concat([]string{"schedule", "--protocol", protocol}, params, []string{f.Schedule})...)
	case r.isFurther: // --only does not know it.
	default:
		r.Replay = t.Program.With(slices.Concat([]string{"test", protocol, "--only", name}, params, t.searchFlags())...)
	}
	return r
}

// searchFlags returns those that repeat the search.
func (t *Test) searchFlags() (flags []string) {
	if t.Search.Schedules != property.DefaultSearch.Schedules {
		flags = append(flags, "--schedules", fmt.Sprint(t.Search.Schedules))
	}
	if t.Search.Seed != property.DefaultSearch.Seed {
		flags = append(flags, "--seed", fmt.Sprint(t.Search.Seed))
	}
	if t.Search.Shards != 0 {
		flags = append(flags, "--shards", fmt.Sprint(t.Search.Shards))
	}
	if len(t.Search.Waived) > 0 {
		flags = append(flags, "--waive", strings.Join(t.Search.Waived, ","))
	}
	return flags
}

func (t *Test) space() fuzzer.Space {
	return fuzzer.Space{
		Seed: 1, Protocols: []string{t.Protocol.Name}, Params: t.Params, MaxRequests: fuzzRequests,
		MaxShards: t.Search.Shards, FaultFree: t.Search.Waives(property.Recovery),
	}
}

// repeat simulates a case twice, which also compares the timers, messages and costs. It leaves other failures to fuzz.
func (t *Test) repeat(ctx context.Context) *property.Failure {
	var run spec.Run
	c, err := t.space().Case(1)
	if err == nil {
		run, err = c.Run()
	}
	var results [2]*reports.Result
	for i := 0; i < len(results) && err == nil; i++ {
		err = pool.CatchPanic(func() (err error) {
			results[i], err = t.Engine(ctx, run, sim.Options{})
			return err
		})
	}
	if err != nil {
		return FailureOf(err, run.Command())
	}
	if results[0].Digest != results[1].Digest {
		return FailureOf(userbug.Nondeterministic("two identical simulations differ."), run.CommandStating("simulate verify"))
	}
	return nil
}

// FailureOf returns the failure of a simulation that has ended with an error, and that a command repeats.
func FailureOf(err error, command string) *property.Failure {
	f := &property.Failure{Text: err.Error(), Random: true, Size: longest, Command: command}
	if bug, ok := errors.AsType[*userbug.Error](err); ok {
		f.Summary, f.Hang, f.Unrepeatable = bug.Summary, bug.Hang, bug.Unrepeatable
	}
	return f
}

// longest is the size of a failure of a whole simulation.
const longest = 1 << 30

// fuzz runs the small cases, and then the large ones. It adds their attempts to r.
func (t *Test) fuzz(ctx context.Context, r *Report) *property.Failure {
	small := fuzzer.Search{
		Space: t.space(), First: 1, Step: 1, Last: fuzzCases, Parallel: 1, NoShrinking: !r.Passed, Timeout: runLimit,
		NewExecutor: func() pool.Executor { return t.Engine },
		Progress:    func(status string) { t.Progress("testing fuzz, " + status) },
	}
	large := small
	large.Large = max(1, int(min(int64(t.Search.Schedules)*largeRequests/int64(property.DefaultSearch.Schedules), maxLargeRequests)))
	large.Seed, large.Last = rng.Seed(t.Search.Seed), large.LargeCases()
	if t.Search.Waives(property.Conflicts) {
		large.MaxClients = coarseClients
	}
	searches := []fuzzer.Search{small, large}
	if t.Search.OnlyRandom { // The small cases have a seed of their own.
		searches = searches[1:]
	}
	for _, search := range searches {
		report, err := search.Run(ctx)
		if err != nil {
			return FailureOf(err, "")
		}
		r.Attempts += report.Attempts()
		if len(report.Failures) > 0 {
			f := cmp.Or(report.Shrunk, report.Failures[0])
			return FailureOf(fmt.Errorf("%s: %s", f.Kind, f.Message), f.Command)
		}
		if report.Commits() == 0 {
			return &property.Failure{NotExercised: true, Text: "no transaction commits"}
		}
	}
	return nil
}
