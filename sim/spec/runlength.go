package spec

import "interleave/reports/analysis/steady"

const (
	runLengthName = "run-length"
	lengthSingle  = "single"
	lengthPooled  = "pooled"
)

// PooledSeeds is the number of seeds from which a sweep pools them: their windows together, rather than each one,
// must be long enough for a reliable confidence interval.
const PooledSeeds = steady.PooledSeeds

func runLengthField() Field {
	return choiceField(Field{
		Name: runLengthName, Group: groupMeasure, single: true,
		Choices: oneOf(lengthSingle, lengthPooled),
		Help:    "size the automatic window for a single run, or for a mean over seeds (pooled: the default with three or more seeds)",
	}, func(r *Run) *string { return &r.RunLength })
}

// chooseRunLength sets run-length in a run whose extension is chosen.
func (d defaults) chooseRunLength(r *Run) {
	switch r.RunLength = lengthSingle; {
	case !r.Length().ExtendsRequests():
	case d.given.has(runLengthName):
		r.RunLength = d.given.get(runLengthName)
	case d.given.hasPooledSeeds():
		r.RunLength = lengthPooled
	}
}

func (a assignments) hasPooledSeeds() bool { return len(a.seeds()) >= PooledSeeds }

// checkRunLength rejects a pooled run length if no run has an automatic window.
func (u usage) checkRunLength() error {
	if u.given.get(runLengthName) == lengthPooled && !anyRun(u.runs, func(r *Run) bool { return r.Length().PoolsSeeds() }) {
		const format = "pooled has no effect without an automatic window: want single " +
			"(requests, duration, precision, faults and finite workloads all fix the window)"
		return conflictf(append([]string{runLengthName, "extend", "requests"}, preventExtension...), format)
	}
	return nil
}
