package spec

import (
	"slices"
	"strconv"

	"interleave/internal/base/message"
	"interleave/internal/base/settingtable"
	"interleave/internal/kernel/rng"
)

const seedName, autoSeeds = "seed", "auto"

// HasAutoSeeds reports whether the setting seed is auto. Expand then returns the runs on the first seeds, and simulate run adds
// more where the winner is open.
func (s *Spec) HasAutoSeeds() bool { return s.given.get(seedName) == autoSeeds }

// seeds returns the seeds that are given, which for auto are the first ones.
func (a assignments) seeds() (all []string) {
	if !slices.Contains(a[seedName].values, autoSeeds) {
		return a[seedName].values
	}
	for i := range settingtable.FirstSeeds {
		all = append(all, strconv.Itoa(i+1))
	}
	return all
}

// MayAddSeeds reports whether simulate run may add seeds to the given runs of s. Apart from automatic seeds, it may if they
// compare failures on the default seed; see followup.WantedSeeds.
func (s *Spec) MayAddSeeds(runs []Run) bool {
	if s.HasAutoSeeds() {
		return true
	}
	withFailures := 0
	for i := range runs {
		r := &runs[i]
		if r.origin.gives(seedName) || r.History != "" || r.DataDir != "" { // The names of files depend on the seeds.
			return false
		}
		if r.Faults().HasFailures() {
			withFailures++
		}
	}
	return withFailures > 1 && s.given.impliesByDefaults()
}

// OnSeed returns r on a seed that the program adds. That seed counts as given only if the seed of r was.
func OnSeed(r *Run, seed rng.Seed) Run {
	added := r.Clone()
	added.Seed = seed
	added.origin = newOrigin(&added, r.Given())
	return added
}

// checkAutoSeeds rejects the settings that need to know all seeds in advance.
func (s *Spec) checkAutoSeeds(runs []Run) error {
	switch {
	case !s.HasAutoSeeds():
		return nil
	case anyRun(runs, func(r *Run) bool { return r.Peak }):
		return conflictf([]string{seedName, "clients"}, "auto cannot be used with %v, which finds one load for all seeds: want seeds such as 1..5", message.SettingValue("clients", "peak"))
	case runs[0].History != "" || runs[0].DataDir != "":
		return conflictf([]string{seedName, "history", "data-dir"}, "auto cannot be used with %v or %v: want seeds such as 1..5", message.Setting("history"), message.Setting("data-dir"))
	default:
		return nil
	}
}
