// Package sim runs one simulation and checks its result. Build the settings with package spec, and
// then call [Run] for each spec.Run, as in the example.
//
// # The phases of a run
//
// Run validates the settings, and runOn then takes a value of type run through these phases.
//
// Pilot. measureUncontended simulates the same workload and hardware with a single client. The
// resulting latencies define when a request counts as starved, and when the run counts as stalled.
//
// Assembly. simulate calls execute, which begins with assemble. That builds the event loop, the
// network, the nodes, the replicated logs and the clients. connect then creates the components that
// control and observe the run. From here on, driver.drive executes all events on one goroutine.
//
// Election. execute runs events until every shard has a leader. It then starts the fault plan
// (faults.start), the watchdog (progressMonitor.start) and the clients.
//
// Warm-up and measurement. runLength ends the warm-up in openWindow, which resets all statistics. It
// ends the measurement window when enough requests have ended, unless the run has a fixed duration or
// the progressMonitor has found a stall. In each case, driver.end records the reason.
//
// Drain. finish creates the result from the window's statistics (measure), and adds the notes. If
// the run has faults, liveness.checkAndHeal heals them and checks that the cluster recovers. The
// clients then start no more attempts, drain waits for the commits in progress, and awaitReplicas
// waits until every replica has applied its log.
//
// Checks. finalChecks.checkState compares the final data with the writes of the committed
// transactions, and evaluates the workload's invariant. After execute has returned, runOn calls
// finalChecks.checkMeasurements for the reads and the operational laws, and checkIsolation for the
// history. A failed check calls reporter.fail, which sets the result's verdict.
//
// # The calling process
//
// A run changes no setting of the Go runtime unless the program has called [TuneProcess]. Its result
// does not depend on GOMAXPROCS, on the garbage collector or on concurrent runs.
//
// With the setting replication=raft, which is the default, execute runs in a testing/synctest bubble.
// That lets it wait until all goroutines of hashicorp/raft are blocked, and has these consequences:
//
//   - The caller must not be in a bubble, because bubbles cannot be nested. GODEBUG must not enable
//     asynctimerchan, which bubbles do not support. Run returns an error in both cases.
//   - Protocols, workloads, Options.Final and the writer in Options.Trace are called inside the bubble.
//     There, time.Now does not advance, and a channel or timer that they create must not be used
//     outside it.
//   - hashicorp/raft reports to the global sink of go-metrics. A program that installs one also
//     receives the metrics of the simulated replicas.
//
// # Run length
//
// docs/measurement.md describes the automatic warm-up and window. Besides its limit in requests,
// which is twice --requests if that is given, the warm-up ends after 1.5 million operations
// (including aborted ones), a third of --duration or a tenth of --max-virtual-time. The window ends
// after 3 million operations or half of --max-virtual-time. Contention raises the window's minimum;
// the percentages are shares of total latency:
//
//	 6,000 requests  conflicts (lock waits and retries) over 3%
//	20,000 requests  retries over 3%, and conflicts under 30%
//	30,000 requests  open-loop queueing over 3%, or a request with 100 attempts
//
// # Livelock and stalls
//
// Progress is checked in rounds of at least 25,000 aborts and 50 times the uncontended latency. A run
// stops after two consecutive rounds with 1,000 aborts per completed request, under a tenth of one
// uncontended client's throughput, and under a tenth of the time spent in successful attempts.
//
// A run also fails if it ends in a gap without a completion that lasts 50 times the uncontended
// latency and covers the whole window, or covers a quarter of it and exceeds all earlier gaps. Without
// aborts, such a partial gap must also last 5 s and three times any earlier gap.
//
// A fault and the grace period after it are exempt, unless the window has no commit. A fault without
// a duration is exempt only for the grace period after its start. The grace period is twice the
// recovery time and at least 10 s, plus the plan's delays and clock jumps.
//
// # Progress under faults
//
// The conditions in docs/faults.md are derived from the faults and the placement of replicas, not
// from the nodes' state. A running replica is one that is not crashed, killed or paused. At the end of
// the measurement, the faults that have a duration heal. The clients then go on, unmeasured, until a
// transaction has completed and nothing has been waiting since the last fault healed. For a fault that
// stays in effect, that moment is two election timeouts and two RPC timeouts after its start.
//
// Repeating operations after a timeout or a leader change is not progress. The time limit grows with
// delayed messages and disk writes, the protocol's lock timeouts, the backoff, the number of clients
// and long waits of other requests.
package sim
