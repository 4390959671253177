package event

// Kind says what an event's delay models. The loop only records it: simulate explain uses it to
// attribute the time on a request's critical path.
type Kind uint8

// The kinds.
const (
	KindTimer       Kind = iota // a timeout or a periodic task; the default
	KindCPU                     // CPU service
	KindDataDisk                // a read or write of data pages
	KindLogSync                 // a sync of a log disk
	KindReplication             // a step within a round of replication
	KindLogFlush                // the delay before unforced log entries are written
	KindThinkTime               // a pause in a transaction's logic
	KindBackoff                 // the delay before a retry
	KindClockSkew               // a wait for a node's clock to reach a timestamp
)
