// Package realcluster runs the registered controllers and workloads on real processes, connections and disks. This
// package is the commanding process: it gathers the nodes (cluster.go, roster.go, local.go) and takes them through a
// run (run.go).
//
//	commanding process                      each node process
//	┌───────────────────────────┐           ┌──────────────────────────────────────┐
//	│ load: clients, timestamps,│◄── TLS ──►│ shard: controller, rows, two-phase   │◄── TLS ──► other leaders
//	│       statistics, checks  │           │        commit                        │
//	│ realcluster: commands     │           │ node:  hashicorp/raft, BoltDB        │◄── TLS ──► other replicas
//	└───────────────────────────┘           └──────────────────────────────────────┘
//
// To follow a transaction, read transport/message.go, load/attempt.go, shard/operations.go, shard/coordinator.go,
// shard/participant.go and node/replica.go, in that order.
//
// # Independence
//
// The cluster is a check on the simulator, so it shares nothing that decides when something happens: none of the
// simulated clients, hosts, networks, devices, commit protocols or hosting of Raft. It does share what the user supplies
// (controllers with their declarations, workloads and the retry policy), the row store, the checkers and the statistics.
// tools/lint enforces this.
//
// # Failures
//
// A node may leave and be replaced until all have joined. After that, nothing recovers. The first error of any process
// cancels the cluster's context, on which everything waits, and a node exits when its connection to the commanding
// process ends.
//
// # Trust
//
// Every connection is authenticated with one shared secret before anything is decoded. A process that has the secret is
// trusted to follow the protocol, but cannot name a file or send a message of unlimited size.
package realcluster
