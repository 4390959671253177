// Package recording gives what happens in a run to the judge. The judge's package,
// txnproto/history, has types of its own and imports no other part of the simulator, so
// that it cannot lean on what it judges. This is where the two meet.
//
// This package is part of the simulator's implementation, and its API is kept for compatibility. To
// record the history of a run, use [interleave/sim.Options].
package recording
