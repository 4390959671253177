package locking

import "interleave/txnproto/internal/builtin/locking/lockmgr"

// Mode is a lock mode. Its String method returns the abbreviation.
type Mode = lockmgr.Mode

// The modes of Gray, Lorie, Putzolu and Traiger 1976, and the update mode of Gray and Reuter 1993.
const (
	None     = lockmgr.None // no lock
	IS       = lockmgr.IS   // intention shared
	IX       = lockmgr.IX   // intention exclusive; on a gap, insert intention
	S        = lockmgr.S    // shared
	SIX      = lockmgr.SIX  // shared and intention exclusive
	U        = lockmgr.U    // update: shared, and to be upgraded to X
	X        = lockmgr.X    // exclusive
	NumModes = lockmgr.NumModes
)

// Lock is a pair of modes on one key: Row for the row, and Gap for the gap before it.
type Lock = lockmgr.Lock
