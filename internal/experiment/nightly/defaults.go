package nightly

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/sim"
	"interleave/sim/spec"
)

// A new default would make every run differ from the baseline, although nothing that the job watches has changed. So a
// spec without a version keeps the defaults that the baseline had, until the user asks for others and accepts the results.

// keepDefaults gives the job's spec the defaults of the night base, unless the spec has a version. It returns their
// release, or "" if the runs have the current defaults anyway. base may be nil.
func (j *Job) keepDefaults(base *entry) (release string, err error) {
	if base == nil || j.Spec.Texts("version") != nil {
		return "", nil
	}
	release = cmp.Or(base.Defaults, base.Simulator)
	// Setting the version fails for a baseline of a later release, which the comparison reports.
	if release == "" || release == sim.Version || j.Spec.Set("version", release) != nil {
		return "", nil
	}
	if j.Runs, err = j.Spec.Expand(); err != nil {
		return "", fmt.Errorf("with the defaults of the baseline, which are those of version %s: %w", release, err)
	}
	if j.Spec.FormerDefaults(j.Runs) == nil {
		return "", nil
	}
	return release, nil
}

// adoptionAdvice says how to adopt the current defaults, or returns "" if the runs have them. kept says that the
// former ones come from the baseline and not from the spec.
func adoptionAdvice(s *spec.Spec, runs []spec.Run, kept bool) string {
	former := s.FormerDefaults(runs)
	if former == nil {
		return ""
	}
	step := "set version to " + sim.Version + " in the spec, run the job"
	if kept {
		step = "run the job once with --defaults " + sim.Version
	}
	return fmt.Sprintf("The runs keep the defaults of version %s: %s. To adopt those of %s, %s, and --accept that night.",
		s.Get("version"), strings.Join(former, " "), sim.Version, step)
}
