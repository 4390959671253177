package txnproto

// SQLFlags describe what a SQL statement does physically in an operation. Protocols that model one
// database system need that to lock as the system does; the others ignore it.
type SQLFlags uint16

// The flags.
const (
	// FromSQL marks the operations of SQL statements under the protocol postgres.
	FromSQL SQLFlags = 1 << iota
	// TableRow marks the key of a table row, and IndexEntry that of a secondary index entry. The value
	// of an entry is the key of its row.
	TableRow
	IndexEntry
	// IndexScan says that a read searches the index of its keys. Without it and SeqScan, a row is
	// fetched by its address.
	IndexScan
	// SeqScan says that a read is part of a sequential scan of its table.
	SeqScan
	// NewVersion marks an update that is not heap-only (HOT), and so adds an index entry even though
	// the indexed key is unchanged. On a Read, it only checks the predicate locks on that index.
	NewVersion
	// AwaitWriter makes a read wait until no other transaction is writing the key. It takes no lock.
	AwaitWriter
	// MustBeVisible makes a read fail if the row is newer than a transaction-level snapshot.
	MustBeVisible
	// Recheck says that the statement has already read the locked row, with the value Op.Value. If
	// the row has changed, the statement depends only on the locked version.
	Recheck
	// LeftSnapshot marks an operation that sees a version newer than its snapshot. The controller sets
	// it on an insert in PostgreSQL, or a secondary index search in MariaDB. If an insert's key was
	// deleted concurrently but is still in the snapshot, the insert first fails as a duplicate of that
	// row, and the statement repeats it with the flag set. On a locking read, the flag selects that
	// deleted row.
	LeftSnapshot
	// DirtyPages, on a request for the commit lock (DatabaseToCommit), says that the transaction has
	// modified a page of the database file, even if it has undone that since.
	DirtyPages
	// Dirty is set by the controller to allow a dirty read. It also applies to reads outside SQL.
	Dirty
	// Candidate marks a read that only finds rows for LIMIT with SKIP LOCKED; the statement locks and
	// rechecks those that it returns. A controller that normally locks on reads grants it without a
	// lock, and sets Op.Newest.
	Candidate
	// Backward marks a descending scan with a limit: only its last Op.Value rows are needed. A shard
	// that omits earlier keys returns one Skipped row in their place, with the last omitted key.
	Backward
	// OmitPurged lets a scan omit old tombstones; see Row.Purged.
	OmitPurged
)

// Has reports whether any of the given flags is set.
func (f SQLFlags) Has(flags SQLFlags) bool { return f&flags != 0 }

// RelationBits is the number of low bits of a key that identify a row within its relation, a SQL table
// or index. The high bits identify the relation.
const RelationBits = 56
