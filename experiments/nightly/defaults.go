package nightly

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/regress"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
)

// A new default would make every run differ from the baseline, although nothing that the job watches has changed. So a
// spec without a version keeps the defaults that the baseline had, until the user asks for others and accepts the results.

// keepDefaults gives the job's spec the defaults of the night base, unless the spec has a version. It returns their
// release, or "" if the current release has the same runs anyway. base may be nil.
func (j *Job) keepDefaults(base *entry) (release string, err error) {
	if base == nil || j.Spec.Texts("version") != nil {
		return "", j.Refusal
	}
	release = base.release()
	// Setting the version fails for a baseline of a later release, which the comparison reports.
	if release == "" || release == sim.Version || j.Spec.Set("version", release) != nil {
		return "", j.Refusal
	}
	current := map[string]bool{}
	for i := range j.Runs {
		current[j.Runs[i].Command()] = true
	}
	if j.Runs, err = j.Spec.Expand(); err != nil {
		return "", cmp.Or(j.Refusal, fmt.Errorf("with the defaults of the baseline, which are those of version %s: %w", release, err))
	}
	if j.Refusal != nil {
		fmt.Fprintf(j.Pool.Log, "simulate: note: the spec runs as in version %s; this version would refuse it: %v\n", release, j.Refusal)
	}
	// A version decides more than defaults, such as the meaning of named rows, so the runs themselves are compared.
	if !slices.ContainsFunc(j.Runs, func(r spec.Run) bool { return !current[r.Command()] }) {
		return "", nil
	}
	return release, nil
}

// keepTolerance gives the job the tolerance of the night base, unless it has its own. base may be nil.
func (j *Job) keepTolerance(base *entry) error {
	if base == nil || base.Tolerance == nil || !j.KeepTolerance {
		return nil
	}
	j.Tolerance.Default = *base.Tolerance
	for _, name := range slices.Sorted(maps.Keys(base.Tolerances)) {
		m, err := result.KnownMetrics().Parse(name)
		if err != nil {
			return fmt.Errorf("tolerance of the baseline: %w; give --tolerance, and accept that night", err)
		}
		j.Tolerance.Metrics = append(j.Tolerance.Metrics, regress.MetricTolerance{Metric: m, Share: base.Tolerances[name]})
	}
	return nil
}

// release returns the version that a spec without one had in that night, or "" if it is unknown.
func (e *entry) release() string { return cmp.Or(e.Defaults, e.Simulator) }

// restorationAdvice names the version of the night base if the job's spec has more runs with it. Otherwise it returns "".
func (j *Job) restorationAdvice(base *entry) string {
	former := spec.New()
	if former.Load("spec", []byte(j.Spec.YAML())) != nil || former.Set("version", base.release()) != nil {
		return ""
	}
	runs, err := former.Expand()
	if err != nil || len(runs) <= len(j.Runs) {
		return ""
	}
	return fmt.Sprintf("With \"version: %s\", the spec has %s.", former.Get("version"), units.Plural(len(runs)-len(j.Runs), "more run"))
}

// adoptionAdvice says how to adopt the current defaults, or returns "" if the runs have them. kept says that the
// former ones come from the baseline and not from the spec.
func adoptionAdvice(s *spec.Spec, runs []spec.Run, kept bool) string {
	former := s.FormerDefaults(runs)
	if former == nil && !kept {
		return ""
	}
	what := s.Get("version")
	if former != nil {
		what += ": " + strings.Join(former, " ")
	}
	step := "set version to " + sim.Version + " in the spec, run the job"
	if kept {
		step = "run the job once with --defaults " + sim.Version
	}
	return fmt.Sprintf("The runs keep the defaults of version %s. To adopt those of %s, %s, and --accept that night.", what, sim.Version, step)
}
