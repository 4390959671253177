// Package sim runs one simulation and checks its result. Build the settings with package spec, and
// then call [Run] for each spec.Run, as in the example.
//
// # The steps of a run
//
// Run validates the settings and calls runOn. That function creates a value of the type run, and takes it through
// the following steps.
//
// Pilot. measureUncontended simulates the same workload and hardware with a single client. The
// resulting latencies define when a request counts as starved, and when the run counts as stalled.
//
// Assembly. The method simulate calls execute, which first calls assemble to build the event loop, the network, the
// nodes, the replicated logs and the clients. The method connect then creates the components that control and
// observe the run. From here on, driver.drive executes all events on one goroutine.
//
// Election. execute runs events until every shard has a leader. It then starts the fault plan
// (faults.start), the watchdog (progressMonitor.start) and the clients.
//
// Warm-up and measurement. The warm-up ends in runLength.check, which resets all statistics. The measurement
// window normally closes when the stopping rule of package steady finds that it is long enough. It also closes when a
// fixed duration has passed, or when the progressMonitor finds a stall. In each case, driver.end records the reason.
//
// Diagnosis. The method finish calls measure to create the result from the window's statistics. The method observe
// collects the other facts about the run in one plain value, from which package diagnosis derives the notes and advice.
//
// Drain. If the run has faults, liveness.checkAndHeal heals the faults and checks that the cluster recovers. The
// clients then start no more attempts, drain waits for the commits in progress, and awaitReplicas waits until every
// replica has applied its log.
//
// Checks. finalChecks.checkState compares the final data with the writes of the committed transactions, and
// evaluates the workload's invariant. After execute has returned, runOn calls finalChecks.checkMeasurements to check
// the reads and the operational laws of queueing theory. It then calls checkIsolation to check the history. A failed
// check calls reporter.fail, which sets the result's verdict.
//
// # The calling process
//
// A run changes no setting of the Go runtime unless the program has called [TuneProcess]. Its result
// does not depend on GOMAXPROCS, on the garbage collector or on concurrent runs.
//
// With the setting replication=raft, which is the default, execute runs in a testing/synctest bubble. The bubble
// lets the event loop wait until all goroutines of hashicorp/raft are blocked. It has these consequences:
//
//   - The caller must not be in a bubble, because bubbles cannot be nested. Run then returns an error.
//   - Protocols, workloads, Options.Final and the writer in Options.Trace are called inside the bubble.
//     There, time.Now does not advance, and a channel or timer that they create must not be used
//     outside it.
//   - hashicorp/raft reports to the global sink of go-metrics. A program that installs its own global sink
//     also receives the metrics of the simulated replicas.
//
// # Livelocks and stalls
//
// To detect a livelock, the progressMonitor divides the run into periods called rounds. A round has at least 25,000
// aborts, and lasts at least 50 times the uncontended latency. A round is futile if three conditions hold. It has at
// least 1,000 aborts per completed request. Its throughput is at most a tenth of the throughput of one uncontended
// client. Successful attempts take less than a tenth of its time. Two consecutive futile rounds stop the run.
//
// A run also fails if it ends during a long gap, that is, a period in which no request completes. The gap must last
// 50 times the uncontended latency. In addition, either the gap covers the whole window, or it covers a quarter of
// the window and is longer than all earlier gaps. In the latter case, if attempts are not aborting, the gap must
// also last at least 5 s, and three times as long as any earlier gap.
//
// These rules do not apply during a fault or during a grace period after the fault, unless the window has no commit
// at all. For a fault without a duration, the grace period begins when the fault starts. The grace period is twice
// the recovery time that the timeouts imply (spec.Timeouts.Recovery), but at least 10 s. The delays and clock jumps
// in the fault plan are added to it.
//
// # Progress under faults
//
// The type liveness checks the conditions in docs/concepts/results.md. Whether progress is required depends only on the faults
// and the placement of replicas, never on the nodes' state. A replica counts as running unless it is crashed, killed
// or paused.
//
// At the end of the measurement, the faults that have a duration heal. The clients then continue, unmeasured, until
// a transaction has completed and every request has advanced since the last fault healed. If a fault stays in
// effect, requests must still advance two election timeouts plus two RPC timeouts after the fault started. Repeating
// operations after a timeout or a leader change does not count as advancing.
//
// The time that a request is given to advance grows with delayed messages and disk writes, the protocol's lock
// timeouts, the backoff, the number of clients, and the long waits of other requests.
package sim
