package reports

// NewCollector returns a collector whose measurement window starts at time 0.
func NewCollector(cfg Config) *Collector { return newCollector(cfg) }
