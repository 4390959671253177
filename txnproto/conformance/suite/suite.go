// Package suite has the explorer and the checks behind package conformance and the command simulate test.
package suite

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
)

// With implements conformance.With.
func With(p *txnproto.Protocol, param, value string, anomalies ...string) *txnproto.Protocol {
	params, err := txnproto.NewParams(p.Name, p.Params, map[string]string{param: value})
	if err != nil {
		panic(err)
	}
	q := *p
	q.Promise, q.Anomalies = p.Promised(params), anomalies
	q.Params = slices.Clone(p.Params)
	for i := range q.Params {
		if q.Params[i].Name == param {
			q.Params[i].Default = value
		}
	}
	return &q
}

// Hold runs all checks as subtests of t. search sets the effort of the random schedules.
func Hold(t *testing.T, p *txnproto.Protocol, search property.Search) {
	x, err := newExplorer(p, search)
	if err != nil {
		t.Fatal(err)
	}
	if text := runChecks(t, p, x.checks()); text != "" {
		fmt.Fprintln(t.Output(), text)
		t.Fail()
	}
}

// runChecks runs each check as a subtest, and returns the report on those that fail, or "". Failing subtests would
// push that report off the screen, so they fail by themselves only under -v.
func runChecks(t *testing.T, p *txnproto.Protocol, checks []check) string {
	var failures []failure
	ran := 0
	for _, c := range checks {
		t.Run(c.name, func(t *testing.T) {
			ran++
			err := c.runGuarded()
			if errors.As(err, new(notExercised)) {
				t.Logf("not exercised: %v", err)
			} else if err != nil {
				failures = append(failures, newFailure(c, t.Name(), err))
				if testing.Verbose() {
					t.Error(err, stackOf(err))
				}
			}
		})
	}
	return report(p, failures, ran)
}
