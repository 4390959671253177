package clienthook

// Scanning is a workload that knows before a run whether its transactions scan. Other workloads may do so too.
type Scanning interface {
	// Scans reports whether some transaction reads a range of keys.
	Scans() bool
}
