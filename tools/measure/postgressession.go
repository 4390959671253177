package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"interleave/txnproto"
)

// postgresSession is a client with a connection to each shard. It coordinates its own commits, as an XA
// transaction manager does, but keeps no log of its decisions.
//
//	operation   one round trip; BEGIN goes with the first one on a shard
//	commit      COMMIT, if one shard has locks. Otherwise PREPARE TRANSACTION where it wrote and COMMIT
//	            elsewhere, and then COMMIT PREPARED. All shards get a round's statements at once
//	abort       ROLLBACK, without waiting; so is the commit of a shard that nothing depends on
//
// With one shard, it can send the same statements in fewer round trips. Under --pipeline, the operations that the
// program issues together share one. Under --write-path buffered, the updates share that of COMMIT.
type postgresSession struct {
	cluster  *postgresCluster
	branches []*branch // by shard
	sql      postgresStatements

	// Of the current attempt:
	locked   map[txnproto.Key]bool
	written  map[txnproto.Key]txnproto.Version
	buffered []txnproto.Op // the writes that go with COMMIT
}

// branch is the current attempt's transaction on one shard.
type branch struct {
	*postgresConn
	open, locks, wrote bool
}

type postgresStatements struct{ read, readForUpdate, update, lockAndUpdate, prepare, commitPrepared string }

func (c *postgresCluster) connect(ctx context.Context, id txnproto.ClientID) (session, error) {
	const (
		read   = "select key, value, version from rows where key = $1"
		update = "update rows set value = $2, version = version + 1 where key = %s returning key, value, version"
	)
	sql := postgresStatements{
		read: read, readForUpdate: read + " for update", update: fmt.Sprintf(update, "$1"), lockAndUpdate: fmt.Sprintf(update, "$1"),
		prepare: fmt.Sprintf("prepare transaction 'c%d'", id), commitPrepared: fmt.Sprintf("commit prepared 'c%d'", id),
	}
	nowait := ""
	if c.policy.nowait { // UPDATE has no NOWAIT
		nowait, sql.lockAndUpdate = " nowait", fmt.Sprintf(update, "(select key from rows where key = $1 for update nowait)")
	}
	if sql.readForUpdate += nowait; c.policy.locksReads {
		sql.read += " for share" + nowait
	}
	s := &postgresSession{cluster: c, sql: sql, locked: map[txnproto.Key]bool{}, written: map[txnproto.Key]txnproto.Version{}}
	for _, socket := range c.sockets {
		conn, err := dialPostgres(ctx, socket)
		if err != nil {
			return nil, err
		}
		for _, text := range []string{"begin", "commit", "rollback", sql.read, sql.readForUpdate, sql.update, sql.lockAndUpdate, sql.prepare, sql.commitPrepared} {
			conn.prepare(text)
		}
		if _, err := conn.roundTrip(); err != nil {
			return nil, err
		}
		s.branches = append(s.branches, &branch{postgresConn: conn})
	}
	return s, nil
}

func (s *postgresSession) ping() error {
	_, err := s.branches[0].roundTrip()
	return err
}

func (s *postgresSession) serve(t *terminal) error {
	for t.nextAttempt() {
		clear(s.locked)
		clear(s.written)
		s.buffered = s.buffered[:0]
		err := t.runProgram(s)
		if err == nil {
			err = s.commit()
		}
		if err != nil {
			err = cmp.Or(s.release("rollback", func(*branch) bool { return true }), err)
		}
		if err := t.endAttempt(err, func(k txnproto.Key) txnproto.Version { return s.written[k] }); err != nil {
			return err
		}
	}
	return nil
}

func (s *postgresSession) execute(ops []txnproto.Op) ([]txnproto.Row, error) {
	rows := make([]txnproto.Row, len(ops))
	var batch []txnproto.Op
	for i, op := range ops {
		if op.Kind == txnproto.Write && s.cluster.run.WritePath == "buffered" {
			s.buffered = append(s.buffered, op)
		} else {
			batch = append(batch, op)
		}
		if len(batch) == 0 || s.cluster.run.Pipeline && i+1 < len(ops) {
			continue
		}
		found, err := s.runBatch(batch, false)
		if err != nil {
			return nil, err
		}
		for _, row := range found {
			rows[slices.IndexFunc(ops, func(op txnproto.Op) bool { return op.Key == row.Key })] = row
		}
		batch = batch[:0]
	}
	return rows, nil
}

// runBatch executes operations on one shard in one round trip, which may also commit there.
func (s *postgresSession) runBatch(ops []txnproto.Op, commit bool) ([]txnproto.Row, error) {
	b := s.branches[s.cluster.placement.ShardOf(ops[0].Key)]
	for _, op := range ops {
		s.queue(b, op)
	}
	if commit {
		b.queue("commit")
	}
	found, err := b.roundTrip()
	if err == abortError(txnproto.CannotLock) {
		err = abortError(s.cluster.policy.refusal)
	}
	if err != nil {
		return nil, err
	}
	if len(found) != len(ops) {
		return nil, fmt.Errorf("postgres returned %d rows for %d keys", len(found), len(ops))
	}
	for i, op := range ops {
		if op.Kind == txnproto.Write {
			s.written[op.Key] = found[i].Version
		}
	}
	b.open = !commit
	return found, nil
}

// queue adds the statement of an operation to the next batch of b.
func (s *postgresSession) queue(b *branch, op txnproto.Op) {
	if !b.open {
		b.queue("begin")
		b.open, b.locks, b.wrote = true, false, false
	}
	sql, params := s.sql.read, [][]byte{encodeKey(op.Key)}
	switch op.Kind {
	case txnproto.ReadForUpdate:
		sql, s.locked[op.Key] = s.sql.readForUpdate, true
	case txnproto.Write:
		if sql, b.wrote = s.sql.lockAndUpdate, true; s.locked[op.Key] {
			sql = s.sql.update
		}
		params = append(params, encodeValue(op.Value, s.cluster.workload.ValueBytes()))
	}
	b.locks = b.locks || op.Kind != txnproto.Read || s.cluster.policy.locksReads
	b.queue(sql, params...)
}

// release ends the selected branches without waiting for them.
func (s *postgresSession) release(sql string, selected func(*branch) bool) (err error) {
	for _, b := range s.branches {
		if b.open && selected(b) {
			b.queue(sql)
			b.open, err = false, cmp.Or(err, b.send())
		}
	}
	return err
}

func (s *postgresSession) commit() error {
	if len(s.buffered) > 0 {
		slices.SortFunc(s.buffered, func(a, b txnproto.Op) int { return cmp.Compare(a.Key, b.Key) })
		_, err := s.runBatch(s.buffered, true)
		return err
	}
	var voters, writers []*branch
	for _, b := range s.branches {
		if b.open && b.locks {
			voters = append(voters, b)
		}
		if b.open && b.wrote {
			writers = append(writers, b)
		}
	}
	if len(voters) == 1 && len(writers) == 0 {
		voters = nil
	}
	err := s.release("commit", func(b *branch) bool { return !b.wrote || len(voters) == 1 })
	if len(voters) == 1 {
		return cmp.Or(err, awaitAll(voters))
	}
	if err := cmp.Or(err, s.release(s.sql.prepare, func(*branch) bool { return true }), awaitAll(voters)); err != nil {
		return err
	}
	for _, b := range writers {
		b.queue(s.sql.commitPrepared)
		err = cmp.Or(err, b.send())
	}
	return cmp.Or(err, awaitAll(writers))
}

// awaitAll waits for a round of the commit. No failure there is an abort that could be retried.
func awaitAll(branches []*branch) error {
	for _, b := range branches {
		if _, err := b.receive(); err != nil {
			return fmt.Errorf("commit: %v", err)
		}
	}
	return nil
}
