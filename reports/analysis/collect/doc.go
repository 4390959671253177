// Package collect turns the events of one run into a result.Result.
//
// The event loop feeds a [Collector] in order of virtual time. It keeps histograms, counters, batch
// means and bounded lists, but no record of each request. Its memory therefore does not grow with the
// run, and once it is warm it allocates nothing per event.
//
// It also computes the run's digest, and decides whether the run is precise enough to stop and whether
// it is in steady state. Its arithmetic thus affects when a run ends, and must give the same bits on
// every processor.
package collect
