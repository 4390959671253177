package txnproto

import "strings"

// Draws is the set of points at which a protocol's transactions allocate timestamps. If it is 0,
// Txn.TS and Txn.FirstTS follow the start order and cost nothing. That is fair only if they decide no conflict;
// see UsedTimestamps in package conformance.
//
// A protocol that allocates only at the start of a request or attempt (DrawsFirst, DrawsBegin) must
// tolerate clock skew. One that allocates at other points needs Protocol.ClockCommit to run with
// --timestamps clock.
type Draws uint8

// The allocation points.
const (
	DrawsFirst     Draws = 1 << iota // Txn.FirstTS, when a request's first attempt begins
	DrawsBegin                       // Txn.TS, when each attempt begins
	DrawsReader                      // Txn.TS, when each attempt of a declared read-only transaction begins
	DrawsStatement                   // a snapshot before each read and scan; for a Conductor, once per statement
	DrawsCommit                      // Txn.CommitTS, when a transaction with writes is decided
)

var drawsText = []struct {
	draws Draws
	text  string
}{
	{DrawsFirst, "when a request begins"},
	{DrawsBegin, "when an attempt begins"},
	{DrawsReader, "when a read-only transaction begins"},
	{DrawsStatement, "before each statement that reads"},
	{DrawsCommit, "when a commit is decided"},
}

// String lists the allocation points in words. It is "" for none.
func (d Draws) String() string {
	var parts []string
	for _, t := range drawsText {
		if d&t.draws != 0 {
			parts = append(parts, t.text)
		}
	}
	return strings.Join(parts, ", ")
}

// InOrder reports whether timestamps must follow real time, so that a snapshot includes every
// earlier commit.
func (d Draws) InOrder() bool { return d&(DrawsReader|DrawsStatement|DrawsCommit) != 0 }

// Versioning says how the store numbers versions, and whether it keeps old ones.
type Versioning uint8

// The schemes. Old versions are kept for as long as a snapshot may need them. Under VersionLatest, two
// prepared transactions must never write the same row: replicas could install them in different orders.
const (
	VersionLatest     Versioning = iota // single-version, numbered 1, 2, 3 … in order of installation
	VersionByCommit                     // multiversion, numbered by the writer's Txn.CommitTS
	VersionByBegin                      // multiversion, numbered by the writer's Txn.TS
	VersionByExposure                   // single-version with dirty reads, numbered by Put.Version; see Exposer
	VersionByAge                        // single-version, numbered by the writer's Txn.TS; the highest wins (Thomas write rule)
)

// KeepsOld reports whether the store is multiversion.
func (v Versioning) KeepsOld() bool {
	switch v {
	case VersionByCommit, VersionByBegin:
		return true
	case VersionLatest, VersionByExposure, VersionByAge:
		return false
	default:
		panic("txnproto: unknown versioning")
	}
}

// CountedAge returns the age of a request whose first attempt is the nth of its client, from 1. The client's number breaks
// ties. Such an age does not follow time: a client that has made few attempts wins over all requests of a busy one.
func CountedAge(client ClientID, nth uint32) Timestamp { return Timestamp(nth)<<31 | Timestamp(client) }
