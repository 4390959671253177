// Package sim runs one simulation and checks its result. Build the settings with package
// spec, then call [Run] for each spec.Run; see the example. A run has three phases:
//
//	assemble  build the network, nodes, replicated logs and clients
//	simulate  elect leaders, warm up, measure, drain in-flight commits
//	check     isolation, invariants, replica consistency, operational laws
//
// The subpackages event, clock, netsim, rng, station and vtime form the discrete-event
// simulation kernel, which is independent of transactions.
package sim
