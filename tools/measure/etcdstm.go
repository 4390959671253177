package main

import (
	"errors"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"

	"interleave/txnproto"
)

// stmSession is the model's client=stm: the client library's software transactional memory.
type stmSession struct{ etcdSession }

// errLeaveSTM ends an STM whose next attempt is not to start at once.
var errLeaveSTM = errors.New("the retry policy ends this STM")

// serve leaves immediate retries to the library, which reuses the rows that the failed commit returned.
// After a backoff it starts a new STM.
func (s *stmSession) serve(t *terminal) error {
	client := clientv3.NewCtxClient(s.ctx)
	defer client.Close()
	client.KV = s.leader.kv
	isolation := concurrency.SerializableSnapshot
	if !s.linearizable {
		isolation = concurrency.RepeatableReads
	}
	for t.nextAttempt() {
		retry := false
		done, err := concurrency.NewSTM(client, func(stm concurrency.STM) error {
			if retry && !t.retryAtOnce(txnproto.Validation) {
				return errLeaveSTM
			}
			retry = true
			return t.runProgram(stmTransaction{stm, s.cluster})
		}, concurrency.WithIsolation(isolation))
		if err == errLeaveSTM {
			continue
		}
		var revision int64
		if err == nil {
			revision = done.Header.Revision
		}
		if err := t.endAttempt(err, atRevision(revision)); err != nil {
			return err
		}
	}
	return nil
}

type stmTransaction struct {
	stm     concurrency.STM
	cluster *etcdCluster
}

func (t stmTransaction) execute(ops []txnproto.Op) (_ []txnproto.Row, err error) {
	rows := make([]txnproto.Row, len(ops))
	for i, op := range ops {
		if key := etcdKey(op.Key); op.Kind == txnproto.Write {
			t.stm.Put(key, t.cluster.encode(op.Value))
		} else if rows[i], err = t.cluster.row(op.Key, []byte(t.stm.Get(key)), t.stm.Rev(key)); err != nil {
			return nil, err
		}
	}
	return rows, nil
}
