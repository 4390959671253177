// Package laws tests the simulator's numbers with metamorphic laws: relations between runs that must hold whatever the
// correct results are. It consists of tests only, with one file for each law.
//
//	null      a change without physical significance has no effect, in either direction
//	restate   restating a value, or repeating a run of a sweep alone, gives the same digest
//	idle      without conflicts nobody aborts or starves, work is charged once, and protocols with one commit path agree
//	scale     scaling all times scales the result
//	device    a slower device raises only its own components of latency
//	trace     the metrics recomputed from the trace equal the reported ones
//	company   a row of a sweep has the settings that it has alone
//	length    without faults or a growing table, a closed loop's throughput, memory and costs do not depend on its length
//
// A case applies one law to the settings of one of the fuzzer's cases, to a saturated variant of them, to a testbed's
// configuration or to a SQL script. It depends only on the seed and its number:
//
//	go test ./sim/internal/laws -run TestLaws -seed 7 -cases 2000
//
// TestLength has its own cases, as many for each protocol, with skewed keys and saturated CPUs.
//
// Where a law does not apply, its file calls trial.exempt with the physical reason. The case is then drawn again, so that
// every case makes a comparison. With -v, the test counts the exemptions by reason.
package laws
