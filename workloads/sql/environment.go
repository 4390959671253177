package sql

import "interleave/internal/sql/innodbserver"

// environment is the state that all sessions of a database share, apart from its tables.
type environment struct {
	clock   clock
	journal journal
	locks   namedLocks
	execs   uint64 // calls of Exec, each of which has its own random stream

	writtenFor innodbserver.Evidence
	assumed    innodbserver.Assumed // by the schema
}
