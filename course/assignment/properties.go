package assignment

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"interleave/experiments/prototest"
	"interleave/sim/pool"
	"interleave/sim/stepwise"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/history"
)

// The properties that an assignment adds, apart from its schedules. Grading scripts use their names.
const (
	propertyIsolation = "isolation"
	propertyOwnWork   = "own-work"
	propertyRun       = "run"
	propertyGoal      = "goal"
)

func caseName(index int) string { return fmt.Sprint("schedule-", index+1) }

// Apply makes a test that of the assignment. The simulation gets its results when the test runs.
func (a *Assignment) Apply(ctx context.Context, t *prototest.Test) *Simulation {
	name, promise := t.Protocol.Name, t.Protocol.Promise
	t.Search.Scope, t.Required = a.Scope, a.Required
	t.Further = []property.Property{{
		Name: propertyIsolation, Help: "it guarantees at least " + a.Isolation.String(), IsQuick: true,
		Check: func() *property.Failure { return a.checkIsolation(promise) },
	}}
	for i, c := range a.Cases {
		t.Further = append(t.Further, property.Property{
			Name: caseName(i), Help: cmp.Or(c.Title, trace.List(c.expected)), IsQuick: true,
			Check: func() *property.Failure { return c.check(name) },
		})
	}
	m := &Simulation{Assignment: a, Engine: t.Engine, Protocol: name}
	t.Further = slices.Concat(t.Further, a.ownWork(name), m.properties(ctx))
	return m
}

// checkIsolation need only look at the declaration, which the other properties hold the protocol to.
func (a *Assignment) checkIsolation(promise string) *property.Failure {
	if declared, err := history.ParseLevel(promise); err == nil && declared.Implies(a.Isolation) {
		return nil
	}
	return &property.Failure{Text: fmt.Sprintf("it declares %s: want %v", promise, a.Isolation)}
}

// Advice returns a sentence for the author of a protocol that has failed, or "".
func (a *Assignment) Advice(r *prototest.Report) string {
	if declared, err := history.ParseLevel(r.Isolation); r.Passed || err != nil || declared == a.Isolation || !declared.Implies(a.Isolation) {
		return ""
	}
	return fmt.Sprintf("It was tested at the isolation level %s. The assignment requires only %v, which it can declare instead.", r.Isolation, a.Isolation)
}

func (c Case) check(protocol string) *property.Failure {
	var r *stepwise.Result
	err := pool.CatchPanic(func() (err error) {
		// As a baseline, none stands for a submission, which cannot write in place.
		r, err = stepwise.Run(protocol, nil, c.Schedule, stepwise.Options{PrivateWrites: true})
		return err
	})
	f := &property.Failure{}
	switch {
	case err != nil:
		f = prototest.FailureOf(err, "")
	case r.Stuck:
		f.Text = "a transaction waits for ever"
	case !r.Kept:
		f.Text = "anomaly: " + strings.Join(r.AnomalyNames, ", ")
	default:
		unmet, instead := c.expected.unmet(r)
		if unmet == nil {
			return nil
		}
		f.Summary = fmt.Sprintf("%s: want %v", instead, unmet)
		f.Text = strings.TrimSpace(fmt.Sprintf("expected: %s\nobserved: %s\n%s", trace.List(c.expected), instead, c.Title))
	}
	f.Schedule, f.Size = strings.ReplaceAll(c.Schedule.String(), "\n", " "), len(c.Schedule.Ops)
	return f
}
