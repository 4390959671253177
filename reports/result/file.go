package result

// FormatVersion is the version of the JSON that WriteJSON writes and ReadJSON reads. It goes
// up when an older program would misread a newer file: when a name gets another meaning, not
// when one is added. Files of 0.1.0 have none, and are of the first.
const FormatVersion = 1

// File is the content of a result file. The fields that may differ between builds come first.
type File struct {
	Version    int         `json:"version"` // the FormatVersion of the writer
	Commit     string      `json:"commit"`  // the source revision of the writer, or "" if it is unknown
	OverSeeds  []SeedMeans `json:"over_seeds,omitempty"`
	Crossovers []Crossover `json:"crossovers,omitempty"`
	Runs       []*Result   `json:"runs"`
}

// SeedMeans is what the runs that differ in nothing but their seed come to.
type SeedMeans struct {
	Protocol string `json:"protocol"`
	// Settings are those that differ between the runs of the comparison.
	Settings map[string]string `json:"settings,omitempty"`
	Seeds    []string          `json:"seeds"`
	// Base is the protocol from which the differences are: the first with these settings.
	Base string `json:"difference_from,omitempty"`
	// BaseParts are its values of commit, write-path and read-path, as far as these vary.
	BaseParts map[string]string `json:"difference_from_parts,omitempty"`
	Figures   []SeedFigure      `json:"figures"`
}

// SeedFigure is one metric over the seeds, with 95 % intervals by Student's t.
type SeedFigure struct {
	Class  string   `json:"class"`
	Metric string   `json:"metric"`
	Mean   Interval `json:"value"`
	// Difference is the mean of the differences from the base, seed by seed: on the same
	// seed, clients issue the same programs.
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
