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
// docs/measurement.md describes how the warm-up and the window are extended automatically, and
// length.go implements that. The warm-up has a limit in requests, which is twice --requests if that is
// given. It also ends after 1.5 million operations (including aborted ones), after a third of
// --duration, or after a tenth of --max-virtual-time. The window ends at the latest after 3 million
// operations, or after half of --max-virtual-time.
//
// Contention raises the minimum length of the window. The percentages are shares of total latency:
//
//	 6,000 requests  conflicts (lock waits and retries) take over 3%
//	20,000 requests  retries take over 3%, and conflicts under 30%
//	30,000 requests  queueing in an open loop takes over 3%, or a request needs 100 attempts
//
// # Livelocks and stalls
//
// The progressMonitor looks for a livelock in rounds. A round has at least 25,000 aborts, and lasts at
// least 50 times the uncontended latency. It is futile if it has 1,000 aborts per completed request,
// if its throughput is below a tenth of that of one uncontended client, and if successful attempts
// take less than a tenth of its time. Two consecutive futile rounds stop the run.
//
// A run also fails if it ends during a long gap without a completed request. The gap must last 50
// times the uncontended latency. It must also either cover the whole window, or cover a quarter of it
// and be longer than all earlier gaps. If attempts are not aborting, a gap of the second kind must
// last at least 5 s, and three times as long as any earlier gap.
//
// These rules do not apply during a fault or the grace period after it, unless the window has no
// commit at all. For a fault without a duration, the grace period begins when the fault starts. It
// lasts twice the recovery time but at least 10 s, plus the delays and clock jumps in the fault plan.
//
// # Progress under faults
//
// The type liveness checks the conditions in docs/faults.md. It decides whether progress is required
// from the faults and the placement of replicas, never from the nodes' state. A replica counts as
// running unless it is crashed, killed or paused.
//
// At the end of the measurement, the faults that have a duration heal. The clients then continue,
// unmeasured, until a transaction has completed and every request has advanced since the last fault
// healed. For a fault that stays in effect, requests must advance after its start plus two election
// timeouts and two RPC timeouts. Repeating operations after a timeout or a leader change does not count
// as advancing.
//
// The time allowed for this grows with delayed messages and disk writes, the protocol's lock timeouts,
// the backoff, the number of clients, and the long waits of other requests.
package sim
