// Package txnproto is the interface between a concurrency control protocol and the simulator.
// A protocol needs only these names:
//
//	Register     makes a protocol available by name; call it from an init function
//	Protocol     its name, guaranteed isolation level, parameters and constructor
//	Param        declares a parameter
//	Params       the parameter values, passed to the constructor
//
//	Controller   what you implement: Access, Prepare and Finish, on one shard
//	Recoverer    its fourth method, which restores prepared transactions on a new leader
//	Txn          one attempt on one shard (a branch): ID, timestamps and write set
//	Put          an entry of the write set, Txn.Puts
//	Op           an operation: its Kind, its Key and, for a scan, its End
//	OpKind       Read, ReadForUpdate, Write, Modify, Insert, Delete or Scan
//	Key          identifies a row
//	Timestamp    orders transactions; a smaller one is older
//	Outcome      Committed or Aborted, passed to Finish
//
//	Answer       the result of Access and Prepare, which is one of:
//	Granted      proceed
//	Waiting      block until the controller calls Host.Resolve
//	Abort        abort the attempt
//	AbortReason  why: Deadlock, WaitDie, Validation, …, or your own from RegisterReason
//
//	Host         what you call: Resolve ends a wait, Kill aborts another transaction
//	Store        the committed rows, from Host.Store
//	Work         counts checks, which are charged as CPU time, in Host.Stats
//	Counter      a statistic of your own, from RegisterCounter
//
// # Names to ignore
//
// The rest of the package serves optional features, listed below, and other users:
//
//	workloads     Workload, Generator, Program, Action, Step, Result, Conductor, and the
//	              other types in program.go and workload.go
//	SQL           SQLFlags, Strength, NamedLock, DatabaseLock, Level, and most fields of Op
//	sequencing    Place, Claim, Batch, Runner, Sharding, ShardLog, Logger
//	hosts, tools  Protocols, ProtocolNamed, NewParams, Reasons, Counters, Answer's methods
//
// # Life of a transaction
//
// Each shard's leader has one [Controller]. The [Host] stores the rows, buffers writes, and runs
// two-phase commit and replication. It calls the controller serially:
//
//	Access(tx, op)       before each operation
//	Prepare(tx)          at commit, to validate and vote
//	Finish(tx, outcome)  after commit or abort, to release everything
//	Recover(tx)          on a new leader, for each prepared branch
//
// Calls must not block. Calls to the host take effect after the current controller call returns.
// A controller must be deterministic: instead of goroutines, the wall clock, global randomness and
// map iteration order, use Host.Now, [Timers] and [RandHost].
//
// The examples (example*_test.go) are complete protocols. Test yours with conformance.Run, and see
// docs/guides/extend.md for a module to copy.
//
// # Optional features
//
// The last column names a protocol package that uses the feature.
//
//	timestamps                 Draws, Clock                            timestamp
//	MVCC                       Versioning, Op.Snapshot                 snapshot
//	read-only optimizations    ReadRule, Protocol.DropReadOnly         locking
//	work on one thread         Stage                                   deterministic
//	buffered writes            WriteRule, Wounder                      locking
//	follower reads             Protocol.FollowerReads                  snapshot
//	timeouts                   Timed                                   locking
//	own wait queues            Host.Blocked, ControlStats              locking
//	NOWAIT, SKIP LOCKED        Protocol.WaitClauses, Op.Wait           locking
//	statement-level errors     Refuse                                  locking
//	savepoints                 Savepointer                             locking
//	priorities                 Protocol.Priorities, Txn.Priority       locking
//	messages between shards    Peers, Messenger                        locking
//	dirty reads                VersionByExposure, Exposer              locking
//	results of operations      OpObserver                              bamboo
//	per-transaction isolation  Protocol.Levels, Txn.Level              snapshot
//	hot keys in validation     AbortOver                               optimistic
//	data in commit votes       Txn.Vote, Protocol.Agree, Txn.Agreed    optimistic
//	logical commit timestamps  Protocol.ComputesCommitTS               conformance (leases_test.go)
//	explicit BEGIN             Beginner                                optimistic
//	global ordering            Protocol.Sequenced, ShardLog, Logger    deterministic
//	database-level locks       Protocol.LocksDatabase, Op.Database     sqlite
//	older snapshots            Keeper                                  sqlite
//	schedule --explain         Describer                               locking
//	schedule --format json     Inspector                               locking
//	simulate explain           LockReporter, TimerNamer                systems/spanner
//
// To change some methods of an existing controller and keep the others, embed [Wrapper].
package txnproto
