package txnproto

// Latches declares the steps in which a protocol holds the latch of a row, each for the time that --latch sets. The
// zero value declares that it has no latches. Scans and validation never take one.
type Latches struct {
	// Access is each operation for which Controller.Access counts a check; see Work. Under VersionByExposure, a write
	// holds the latch twice as long, since it is also exposed.
	Access bool
	// Install is the installation of each committed write.
	Install bool
	// Release is the end of a branch, for each row that it has accessed, as under two-phase locking. Installing and
	// releasing a row take one hold together.
	Release bool
}
