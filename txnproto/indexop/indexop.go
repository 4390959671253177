// Package indexop tells InnoDB's lock manager what an operation of a SQL statement is for. InnoDB
// locks the same record differently in a lookup, a range scan and a foreign-key check.
package indexop

// Access describes one operation. The zero value is that of a workload without SQL: a lookup or
// scan in a single clustered index.
type Access struct {
	Table   uint8 // the table's number, starting at 1
	Purpose Purpose
	Flags   Flags
}

// Purpose decides which locks a search takes, apart from next-key locks on the records in its range.
type Purpose uint8

// The purposes.
const (
	Lookup     Purpose = iota // also locks the gap before the record that follows the range
	Range                     // also locks the first live record that follows the range
	Gap                       // locks only the gap before the first record at or after the key
	ForeignKey                // like Lookup, but locks a live record without its gap
	Unlock                    // releases the last search's lock on the key, unless the search waited for it
	Restart                   // releases all locks and the snapshot, after all writes have been undone
)

// Flags modify an operation.
type Flags uint8

// The flags.
const (
	Secondary      Flags = 1 << iota // the keys are entries of a secondary index
	Unique                           // an insert checks a secondary index for duplicates
	Replaces                         // an insert locks a duplicate exclusively
	ExactStart                       // if a record has the range's first key, the gap before it is not locked
	Instant                          // locks are kept only if they were waited for
	SemiConsistent                   // a locked record is read at its last committed version
	OpensView                        // opens a locking statement's read view, below repeatable read
	HasView                          // the statement has a read view, opened by this or an earlier operation
)

// Has reports whether a flag is set.
func (a Access) Has(f Flags) bool { return a.Flags&f != 0 }
