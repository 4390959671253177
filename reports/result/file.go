package result

import "interleave/reports/result/note"

// FormatVersion is the version of the format of result files. It increases when an older program would misread a
// newer file: when a field changes its meaning, but not when one is added. Files written by release 0.1.0 have no
// version field, and count as version 1.
const FormatVersion = 1

// File is the content of a result file. The fields that may differ between builds come first.
type File struct {
	Version int `json:"version"` // the version of the format, which is 1; a reader refuses a newer one
	// Commit is the source revision of the program that wrote the file. It is empty if it is unknown, as under go run.
	Commit string `json:"commit"`
	Part   *Part  `json:"part,omitempty"` // the part that the file covers, if it has only the runs of one --part
	// OverSeeds has the means over seeds, with an entry for each set of runs that differ only in their seed.
	OverSeeds  []SeedMeans   `json:"over_seeds,omitempty"`
	Crossovers []Crossover   `json:"crossovers,omitempty"` // the confirmed crossovers of a sweep, in throughput or in the metric of --metric
	Limits     []LoadLimit   `json:"limits,omitempty"`     // the outcome of --until, with an entry for each row; since version 0.9
	Unmeasured []string      `json:"unmeasured,omitempty"` // the commands of the runs that an unfinished measurement lacks; since version 0.9
	Missing    []string      `json:"missing,omitempty"`    // the commands of the runs that an incomplete sweep lacks; since version 0.12
	Findings   []Finding     `json:"findings,omitempty"`   // what qualifies the comparison, the most serious first; since version 0.10
	Outcomes   []Outcome     `json:"outcomes,omitempty"`   // the outcome of each run, in the order of the runs; since version 0.10
	Why        []Explanation `json:"why,omitempty"`        // the explanations of --why, with an entry for each lead; since version 0.13
	Runs       []*Result     `json:"runs"`                 // one result for each run
}

// Finding is a caveat or a note that qualifies a comparison.
type Finding struct {
	Kind     note.Kind    `json:"kind"`            // the kind of finding
	Severity string       `json:"severity"`        // critical if it invalidates the answer, warning if it qualifies it, and otherwise info
	Scope    []string     `json:"scope,omitempty"` // the rows that it is about, unless it is about the whole comparison
	Remedy   note.Changes `json:"remedy,omitzero"` // the settings that would remove it, if they are known
	Text     string       `json:"text"`            // its wording, which may change between releases
}

// Outcome says whether the numbers of a run can be taken at face value.
type Outcome struct {
	Kind     string   `json:"kind"`               // ok, unstable, shut-out, failed, collapsed, overloaded, not-recovered, too-short, failed-requests, unsteady or short-window
	Symptoms []string `json:"symptoms,omitempty"` // all that is wrong with the run; the first is the cause of its kind
}

// Part identifies one of the parts into which --part divides a sweep.
type Part struct {
	Index int `json:"index"` // the number of this part, from 1
	Count int `json:"count"` // the number of parts
}

// SeedMeans has the means of a group of runs that differ only in their seeds.
type SeedMeans struct {
	Protocol string            `json:"protocol"`           // the protocol of the runs
	Row      *Row              `json:"row,omitempty"`      // their named row, if they have one
	Settings map[string]string `json:"settings,omitempty"` // the runs' values of the settings that vary in the comparison
	Seeds    []string          `json:"seeds"`              // the seeds of the runs
	// Base is the baseline from which each difference is measured: the first protocol that ran with these settings.
	Base string `json:"difference_from,omitempty"`
	// BaseParts is the baseline's values of the settings commit, write-path and read-path, if these vary.
	BaseParts map[string]string `json:"difference_from_parts,omitempty"`
	Figures   []SeedFigure      `json:"figures"` // one entry for each class and metric
}

// SeedFigure is the mean of one metric over the seeds, with its 95% confidence interval by Student's t.
type SeedFigure struct {
	Class  string   `json:"class"`  // a transaction class, or "all"
	Metric string   `json:"metric"` // the name of the metric, as in CSV
	Mean   Interval `json:"value"`  // the mean over the seeds, with its 95% confidence interval
	// Difference is the mean difference from the baseline. It is paired by seed, because a seed gives every protocol
	// the same transactions.
	Difference *Interval `json:"difference,omitempty"`
}

// Crossover is a reversal of the order of two protocols along a numeric setting. Overtaken has a
// statistically significant lead at the value From, and Protocol has one at the higher value To.
type Crossover struct {
	Protocol  string            `json:"protocol"`           // the protocol that leads at the higher value
	Overtaken string            `json:"overtaken"`          // the protocol that leads at the lower value
	Class     string            `json:"class"`              // a transaction class, or "all"
	Metric    string            `json:"metric"`             // the name of the metric, as in CSV
	Setting   string            `json:"setting"`            // the swept setting
	From      string            `json:"from"`               // the lower of the two values that bracket the crossover
	To        string            `json:"to"`                 // the higher of these values
	Settings  map[string]string `json:"settings,omitempty"` // the values of the other swept settings
}

// LoadLimit is the highest load of one row before the condition of --until is met.
type LoadLimit struct {
	Protocol  string            `json:"protocol"`           // the protocol of the row
	Row       *Row              `json:"row,omitempty"`      // the named row, if it is one
	Settings  map[string]string `json:"settings,omitempty"` // the row's values of the settings that vary in the comparison
	Setting   string            `json:"setting"`            // the setting that was raised: clients or rate
	Load      int               `json:"load"`               // the highest load that holds, or 0 if none does
	TooHigh   int               `json:"too_high"`           // the lowest load above it at which the condition was met, or 0 if there is none
	Confirmed bool              `json:"confirmed"`          // whether the load was confirmed on fresh seeds
	Figures   []SeedFigure      `json:"figures,omitempty"`  // the metrics of the condition on those seeds
	Commands  []string          `json:"commands,omitempty"` // the commands that repeat the runs at the load
	// TooHighCommands are the commands that repeat the runs at the load that is too high. They are set since version 0.12.
	TooHighCommands []string `json:"too_high_commands,omitempty"`
}

// SetMissing records the commands of the runs that the same comparison lacks. No result of it then supports an answer.
func (r *Result) SetMissing(commands []string) { r.missing = commands }

// Missing returns what SetMissing or the result's file has recorded. A command is "" if the file does not have it.
func (r *Result) Missing() []string { return r.missing }

// MissingRuns returns the number of runs that the comparison lacks.
func (r *Result) MissingRuns() int { return len(r.missing) }
