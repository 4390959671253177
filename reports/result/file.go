package result

// FormatVersion is the version of the format of result files. It increases when an older program would misread a
// newer file: when a field changes its meaning, but not when one is added. Files written by release 0.1.0 have no
// version field, and count as version 1.
const FormatVersion = 1

// File is the content of a result file. The fields that may differ between builds come first.
type File struct {
	Version    int         `json:"version"`        // the FormatVersion of the writer
	Commit     string      `json:"commit"`         // the source revision of the writer, or "" if it is unknown
	Part       *Part       `json:"part,omitempty"` // set if the file has only the runs of one --part
	OverSeeds  []SeedMeans `json:"over_seeds,omitempty"`
	Crossovers []Crossover `json:"crossovers,omitempty"`
	Runs       []*Result   `json:"runs"`
}

// Part identifies one of the parts into which --part divides a sweep.
type Part struct {
	Index int `json:"index"` // from 1
	Count int `json:"count"`
}

// SeedMeans has the means of a group of runs that differ only in their seeds.
type SeedMeans struct {
	Protocol string `json:"protocol"`
	// Settings has the group's values of the settings that vary in the comparison.
	Settings map[string]string `json:"settings,omitempty"`
	Seeds    []string          `json:"seeds"`
	// Base is the protocol from which each SeedFigure.Difference is measured: the first protocol that ran with
	// these settings.
	Base string `json:"difference_from,omitempty"`
	// BaseParts has the base protocol's values of the settings commit, write-path and read-path, if these vary.
	BaseParts map[string]string `json:"difference_from_parts,omitempty"`
	Figures   []SeedFigure      `json:"figures"`
}

// SeedFigure is the mean of one metric over the seeds, with its 95% confidence interval by Student's t.
type SeedFigure struct {
	Class  string   `json:"class"`
	Metric string   `json:"metric"`
	Mean   Interval `json:"value"`
	// Difference is the mean difference from the base. It is paired by seed, because a seed gives every
	// protocol the same transactions.
	Difference *Interval `json:"difference,omitempty"`
}

// Crossover is a reversal of the order of two protocols along a numeric setting. Overtaken has a
// statistically significant lead at the value From, and Protocol has one at the higher value To.
type Crossover struct {
	Protocol  string `json:"protocol"`
	Overtaken string `json:"overtaken"`
	Class     string `json:"class"`
	Metric    string `json:"metric"`
	Setting   string `json:"setting"`
	From      string `json:"from"`
	To        string `json:"to"`
	// Settings has the values of the other swept settings.
	Settings map[string]string `json:"settings,omitempty"`
}
