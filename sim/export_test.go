package sim

// WithShortPilot returns o with pilot runs of a few requests, which give only rough starvation thresholds.
func WithShortPilot(o Options) Options {
	o.pilotLimit = 8
	return o
}
