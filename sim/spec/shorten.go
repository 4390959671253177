package spec

import (
	"fmt"
	"time"

	"interleave/internal/base/settingtable"
)

// The default lengths of a run with many clients allow for a throughput that decays for seconds. The setting shorten
// lets the stopping rule of package steady decide whether it needs them.
const (
	shortenName = "shorten"
	// shortRequestsPerClient is the minimum window of a shortened run. With fewer requests, the test for a growing
	// backlog could not tell a stable run from an unstable one.
	shortRequestsPerClient = 20
)

// shortenable lists the requirements of shorten.
var shortenable = requirementsOf(settingtable.Named(shortenName))

func shortenField() Field {
	return boolField(Field{
		Name: shortenName, Group: groupMeasure, single: true,
		Help: fmt.Sprintf("let a closed loop of over %d clients use less than the default warm-up and requests if it reaches steady state early", baseClients),
	}, func(r *Run) *bool { return &r.Shorten })
}

// shortestLength returns the minimum warm-up and number of requests of a run that reaches steady state early. They are
// Warmup and Requests unless Shorten applies.
func shortestLength(r *Run) (warmup time.Duration, requests int) {
	switch {
	case !r.Shorten || !meetsAll(r, shortenable):
		return r.Warmup, r.Requests
	case hasScaledWindow(r):
		return baseWarmup, min(max(shortRequestsPerClient*r.Clients, baseRequests), r.Requests)
	default:
		return baseWarmup, r.Requests
	}
}

// hasScaledWindow reports whether r has an automatic window with the default minimum for many clients.
func hasScaledWindow(r *Run) bool {
	return r.Length().ExtendsRequests() && r.Requests == scaledRequests(r.Clients, r.Rate)
}

// chooseShorten sets shorten in a run whose extension is chosen. A minimum that the spec gives is kept even if it equals
// the default.
func (d defaults) chooseShorten(r *Run) {
	switch f, _ := fieldNamed(shortenName); {
	case !f.usedIn(r):
		r.Shorten = true
	case !d.given.has(shortenName) && (d.given.has("warmup") || d.given.has("requests") && hasScaledWindow(r)):
		r.Shorten = false
	default:
		d.setAgain(shortenName, r)
	}
}
