package settings

// Record says what the values of a run's settings do not show: where they came from, which of them mattered, and what
// kind of protocol ran. The simulation writes it once, and a result stores it. Any program that reads the result
// therefore gives the same answer, whether or not it has the protocol.
type Record struct {
	Request
	// Chosen are the protocol's own defaults that are in effect.
	Chosen map[string]string `json:"chosen,omitempty"`
	// Unused is the list of the settings that cannot affect the run, because of its protocol or its other settings. It leaves
	// out the workload's parameters, and the settings that the protocol fixes.
	Unused []string `json:"unused,omitempty"`
	Traits Traits   `json:"traits,omitzero"` // the properties of the protocol that a comparison needs
}

// Request says how an experiment asked for a run. Experiments that ask for the same run in different ways share its
// measurements, but each has its own Request.
type Request struct {
	// Given is the list of the settings that the user gave, even if their values equal the defaults.
	Given []string `json:"given,omitempty"`
	// Changed are the values that are needed to repeat the run, with an entry for each parameter. They are mostly
	// those that differ from their defaults.
	Changed []Assignment `json:"changed,omitempty"`
}

// Assignment is the value of one setting or parameter.
type Assignment struct {
	Name  string `json:"name"`  // the name of the setting, as in the field spec
	Value string `json:"value"` // its value, or NAME=VALUE for a parameter
}

// Traits are the properties of a protocol that a comparison needs.
type Traits struct {
	// ReleasesEarly is true if the protocol exposes uncommitted writes, which rules out some commit protocols.
	ReleasesEarly bool `json:"releases_early,omitempty"`
	// Unbuffered is true if the protocol cannot buffer its writes until the commit.
	Unbuffered bool `json:"unbuffered,omitempty"`
	// AvoidsReplication is true if its commits do not wait for the replicas of a shard's log.
	AvoidsReplication bool `json:"avoids_replication,omitempty"`
	// UnlimitedAtZero is the list of its parameters for which 0 removes a limit.
	UnlimitedAtZero []string `json:"unlimited_at_zero,omitempty"`
}
