package spec

import (
	"cmp"
	"maps"

	"interleave/reports/analysis/settings"
	"interleave/txnproto/engine/client"
)

// Run holds everything that one simulation depends on, and the paths of its output files. Runs that
// are equal apart from those paths give equal results. Create one with DefaultRun or Spec.Expand. Its
// JSON form is also a spec file.
//
// The fields hold the settings as a user writes them. What follows from several of them is in small types that each have
// one subject: Design, Traffic, Geography, Log, Faults and Length. The method of the same name returns each.
type Run struct {
	settings.Settings

	phases phaseList // see Phases; the setting phases of Set changes them

	// DataDir and History are the paths of the run's output files. They do not affect
	// the simulation, and the JSON form omits them.
	DataDir string
	History string

	extension extension
	origin    origin
	// minClients is the number of clients that was given together with add-clients, unless it is the default.
	minClients int
}

// DefaultRun returns a run of the protocol with all other settings at their defaults. If a default has
// several values, it uses the first.
func DefaultRun(protocol string) (Run, error) {
	s := New()
	if err := s.Set("protocol", protocol); err != nil {
		return Run{}, err
	}
	runs, err := s.Expand()
	if err != nil {
		return Run{}, err
	}
	return runs[0], nil
}

// Clone returns a deep copy of the run.
func (r *Run) Clone() Run {
	c := *r
	c.Param = maps.Clone(r.Param)
	c.WorkloadParam = maps.Clone(r.WorkloadParam)
	return c
}

// Set changes one setting, named as in a spec file. It accepts a single value, even for a setting that
// can be swept. The value holds even if it equals the default: the run does not extend a given length, or add to
// given clients.
func (r *Run) Set(name, value string) error {
	f, err := fieldNamed(name)
	if err != nil {
		return err
	}
	if err := f.setInput(r, value); err != nil {
		return err
	}
	if err := r.ApplyFixedSettings(); err != nil {
		return err
	}
	r.origin.give(name)
	switch name {
	case extendWarmup, extendRequests:
		setExtension(r, r.Length().ExtendsWarmup() && name != extendWarmup, r.Length().ExtendsRequests() && name != extendRequests)
	case "clients", addClientsName:
		r.AddClients = r.AddClients && r.origin.gives(addClientsName)
		takeClientsAsMinimum(r)
	}
	return nil
}

// Reconcile resets the settings and parameters that the run no longer uses after calls of Set, such as theta under a uniform
// distribution. It returns an error if a spec would refuse or skip the run.
func (r *Run) Reconcile() error {
	return cmp.Or(fieldTable.resetUnused(r), fieldTable.completeParams(r), checkCompatibility(r), r.Validate())
}

// Get returns a setting as text, or "" if it is not set.
func (r *Run) Get(name string) string {
	f, err := fieldNamed(name)
	if err != nil {
		return ""
	}
	return f.get(r)
}

// RetryPolicy returns the retry settings.
func (r *Run) RetryPolicy() client.Retry {
	policy := client.Retry{
		Policy: r.Retry, Base: r.Backoff, Max: r.BackoffMax, Factor: r.BackoffFactor, Jitter: r.Jitter,
		MaxAttempts: r.MaxAttempts, FreshKeys: r.FreshKeys,
	}
	if delaysRetries(r) {
		policy.TimerSlack = r.TimerSlack
	}
	return policy
}
