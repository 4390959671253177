// Package controltest runs controllers in tests, without nodes and networks. A [Driver] has shards with stores and stands
// in for their hosts. It keeps the host's side of the Controller contract, and panics when a controller breaks its own.
//
//   - [Script] runs the commands of a datadriven file, and [Play] runs those of a list.
//   - [Bare] is a host for benchmarks and counts of allocations.
//
// The explorer of package conformance runs on the same driver. Its RunCase tries small programs in every order, and its
// RunLoad runs random clients, both under a [Config].
//
// So there is a second host beside that of package nodes. It takes each step of a commit by
// itself, shards in any order, and random runs on it find more mistakes than as many on the
// other, in the same time. Who is granted, waits or aborts, and the rows in the end must be
// the same on both: a test in package nodes compares them step by step.
//
// The driver records what committed transactions read and wrote. Driver.CheckLevel judges that history as a run is judged,
// and Driver.CheckValues checks the values read and installed. Driver.Calls shows how a failure came about.
package controltest
