package webwatch

// Character is how a card introduces a protocol.
type Character struct {
	Abbreviation string `json:"abbreviation"` // "" if the protocol has no usual one
	Summary      string `json:"summary"`      // fits in one line of a card
}

// characters returns the characters of the built-in protocols, by name.
func characters() map[string]Character {
	return map[string]Character{
		"2pl":           {"2PL", "Locks each key, and waits if it is already locked."},
		"2pl-basic":     {"", "Releases its locks before it commits."},
		"2pl-nowait":    {"", "Locks each key, and aborts if it is already locked."},
		"2pl-ordered":   {"", "Locks all its keys in advance, in a fixed order."},
		"2pl-timeout":   {"", "Aborts a transaction that waits too long for a lock."},
		"2pl-waitdie":   {"", "An older transaction waits, and a younger one aborts."},
		"2pl-woundwait": {"", "An older transaction aborts a younger lock holder."},
		"aria":          {"", "Runs a batch on one snapshot, then checks for conflicts."},
		"bamboo":        {"", "Lets others use a row before its writer commits."},
		"calvin":        {"", "Orders transactions first, and locks in that order."},
		"cockroach":     {"", "Uses timestamps, read refresh and parallel commit."},
		"detock":        {"", "Resolves deadlocks in the same way in every region."},
		"etcd":          {"", "Replicates a commit first, and then validates it."},
		"foundationdb":  {"", "Checks batches of commits for conflicts at resolvers."},
		"innodb":        {"", "Reads from snapshots, and locks rows and gaps."},
		"janus":         {"", "Orders transactions by the dependencies that replicas see."},
		"maat":          {"", "Narrows a range of commit timestamps at each conflict."},
		"mv2pl":         {"MV2PL", "Locks, except that read-only transactions use snapshots."},
		"mvto":          {"MVTO", "Reads the version that was current at its timestamp."},
		"none":          {"", "Ignores conflicts, so results can be wrong."},
		"occ":           {"OCC", "Runs first, and checks for conflicts at commit."},
		"occ-forward":   {"", "Checks its writes against transactions that still run."},
		"occ-parallel":  {"", "Validates while other transactions still commit."},
		"occ-version":   {"", "Checks only the rows that it both reads and writes."},
		"percolator":    {"", "Reads a snapshot, and locks its writes at commit."},
		"polaris":       {"", "Raises the priority of a transaction that aborts often."},
		"postgres":      {"", "Reads from snapshots, and locks the rows it writes."},
		"rc":            {"RC", "Reads the latest committed version, and locks to write."},
		"si":            {"SI", "Reads a snapshot; the first writer of a key wins."},
		"silo":          {"", "Locks its writes at commit, then checks its reads."},
		"slog":          {"", "Orders each transaction in the home regions of its rows."},
		"spanner":       {"", "Locks with wound-wait, and waits out clock uncertainty."},
		"sqlite":        {"", "Allows one writer at a time in the whole database."},
		"ssi":           {"SSI", "Reads a snapshot, and aborts where a cycle could form."},
		"tapir":         {"", "Validates at all replicas, which the client coordinates."},
		"tictoc":        {"", "Computes its commit timestamp from the rows it used."},
		"tidb":          {"", "Reads a snapshot, and locks each row that it writes."},
		"to":            {"TO", "Aborts a transaction that reaches a key too late."},
		"to-strict":     {"", "Also waits until a key’s last writer has finished."},
		"to-thomas":     {"", "Skips a write that a newer one has made obsolete."},
	}
}
