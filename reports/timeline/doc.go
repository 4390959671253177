// Package timeline records and shows the attempts of a run over time: their operations at each shard,
// their lock waits, and the transactions that blocked them.
//
//	clients, nodes ──► Recorder ──► Keeper: Stretch, and others
//
// The Recorder assembles each attempt from the events that clients and nodes report, and passes it to
// its Keeper when it ends. It thus needs memory only for the attempts in progress, however long the run
// is. The Keeper decides what to retain: a Stretch retains the attempts in a time interval.
//
// Recording costs nothing when it is off, and does not change the events of a run. All times count from
// the start of the clients.
package timeline
