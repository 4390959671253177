package history

import "fmt"

// Options configure the check of a history. The zero value is usable.
type Options struct {
	// Promised is the isolation level that the history must satisfy.
	Promised Level
	// OneLevel checks all transactions against Promised, and ignores Commit.Level.
	OneLevel bool
	// RealTime makes the check also look for cycles with real-time edges, which follow from Commit.Begin and
	// Commit.End. RealTime is implied if Promised is StrictSerializable. Without RealTime, a history is never
	// found to be StrictSerializable.
	RealTime bool
	// ShardOf returns the shard of a key. It is required if any Scan names a shard.
	ShardOf func(Key) ShardID
	// Present reports whether a key has a row in the initial database. If Present is nil, the database starts empty.
	// The checker uses Present only if a scan saw the initial version of a key, to decide whether the next write of
	// that key is an insert or an update.
	Present func(Key) bool
	// KeyName returns the name of a key in explanations. The default is "key 7".
	KeyName func(Key) string
	// TxnName returns the name of a transaction in explanations. The default is "T7".
	TxnName func(TxnID) string
	// Witnesses is how many examples of each kind of anomaly are kept (default 3).
	Witnesses int
	// MaxCount is the number of anomalies of one kind at which counting stops (default 1000).
	MaxCount int
	// SearchEdges limits how many edges the search for shortest cycles examines for each
	// isolation level (default 20 million). A search never stops before it has found a cycle.
	SearchEdges int
	// WindowBytes is the size in bytes up to which the history is kept and checked as a whole.
	//
	// If Online is set, the online check takes over at this size. The default is then 4 MiB, or about 40,000
	// transactions of ten operations. With the default, the switch is postponed while the elapsed virtual time is
	// only a small multiple of the mean transaction duration, as under very high concurrency.
	//
	// If Online is nil, a longer history is checked in overlapping windows of this size. The default is
	// then DefaultWindowBytes.
	WindowBytes int64
	// Online, if not nil, selects the online check, which is exact at any length. Otherwise a
	// long history is checked in overlapping windows, which can miss anomalies.
	Online *Online
}

// Defaults of Options.
const (
	defaultWitnesses   = 3
	defaultMaxCount    = 1000
	defaultSearchEdges = 20_000_000
)

func (o *Options) setDefaults() {
	if o.Promised == StrictSerializable {
		o.RealTime = true
	}
	if o.Witnesses <= 0 {
		o.Witnesses = defaultWitnesses
	}
	if o.MaxCount <= 0 {
		o.MaxCount = defaultMaxCount
	}
	if o.SearchEdges <= 0 {
		o.SearchEdges = defaultSearchEdges
	}
	if o.WindowBytes <= 0 {
		o.WindowBytes = DefaultWindowBytes
		if o.Online != nil {
			o.WindowBytes = onlineAfterBytes
		}
	}
}

func (o *Options) keyName(k Key) string {
	if o.KeyName != nil {
		return o.KeyName(k)
	}
	return fmt.Sprintf("key %d", k)
}

func (o *Options) txnName(t TxnID) string { return nameOf(o.TxnName, t) }

// nameOf returns name(t), or the default name of t if name is nil.
func nameOf(name func(TxnID) string, t TxnID) string {
	if name != nil {
		return name(t)
	}
	return t.String()
}
