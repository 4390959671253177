package main

import (
	"context"
	"fmt"
	"strconv"

	clientv3 "go.etcd.io/etcd/client/v3"

	"interleave/txnproto"
)

// etcdSession is a client that sends its requests to the leader, as the model's clients do.
type etcdSession struct {
	ctx          context.Context
	cluster      *etcdCluster
	leader       *etcdMember
	linearizable bool
}

func (c *etcdCluster) connect(ctx context.Context, id txnproto.ClientID) (session, error) {
	params, err := c.run.Design().Params()
	if err != nil {
		return nil, err
	}
	s := etcdSession{ctx: ctx, cluster: c, leader: c.leader, linearizable: params.Choice("reads") == "linearizable"}
	if params.Choice("client") == "stm" {
		return &stmSession{s}, nil
	}
	return &txnSession{etcdSession: s, marker: fmt.Sprint("client/", int(id))}, nil
}

func (s *etcdSession) ping() error {
	_, err := s.leader.kv.Get(s.ctx, "absent", clientv3.WithSerializable())
	return err
}

// txnSession is the model's client=txn: it gets the keys that it knows of in one Txn, and commits with
// If(unchanged).Then(puts).
//
// Under a fault plan, a commit also guards and writes the client's marker key. It can then be repeated
// until it is answered: at most one copy takes effect, and the marker tells whether one has.
type txnSession struct {
	etcdSession
	marker         string
	markerRevision int64

	// Of the current attempt:
	revision int64 // of its first read
	guards   []clientv3.Cmp
	puts     []clientv3.Op
}

func (s *txnSession) serve(t *terminal) error {
	for t.nextAttempt() {
		s.revision, s.guards, s.puts = 0, nil, nil
		err := t.runProgram(s)
		var revision int64
		if err == nil && len(s.puts) > 0 {
			revision, err = s.commit(t.Tx.ID)
		}
		if err := t.endAttempt(err, atRevision(revision)); err != nil {
			return err
		}
	}
	return nil
}

// atRevision gives all writes of a commit its revision as their version.
func atRevision(revision int64) func(txnproto.Key) txnproto.Version {
	return func(txnproto.Key) txnproto.Version { return txnproto.Version(revision) }
}

func (s *txnSession) execute(ops []txnproto.Op) ([]txnproto.Row, error) {
	options := []clientv3.OpOption{clientv3.WithRev(s.revision)}
	if s.revision != 0 || !s.linearizable {
		options = append(options, clientv3.WithSerializable())
	}
	var gets []clientv3.Op
	for _, op := range ops {
		if op.Kind == txnproto.Write {
			s.puts = append(s.puts, clientv3.OpPut(etcdKey(op.Key), s.cluster.encode(op.Value)))
		} else {
			gets = append(gets, clientv3.OpGet(etcdKey(op.Key), options...))
		}
	}
	rows := make([]txnproto.Row, len(ops))
	if len(gets) == 0 {
		return rows, nil
	}
	got, err := s.send(nil, gets, nil)
	if err != nil {
		return nil, err
	}
	if s.revision == 0 {
		s.revision = got.Header.Revision
	}
	responses := got.Responses
	for i, op := range ops {
		if op.Kind == txnproto.Write {
			continue
		}
		found := responses[0].GetResponseRange().Kvs
		if responses = responses[1:]; len(found) == 0 {
			return nil, fmt.Errorf("etcd has no key %s", etcdKey(op.Key))
		}
		if rows[i], err = s.cluster.row(op.Key, found[0].Value, found[0].ModRevision); err != nil {
			return nil, err
		}
		s.guards = append(s.guards, unchanged(etcdKey(op.Key), found[0].ModRevision))
	}
	return rows, nil
}

func unchanged(key string, revision int64) clientv3.Cmp {
	return clientv3.Compare(clientv3.ModRevision(key), "=", revision)
}

// commit returns the revision at which the puts took effect.
func (s *txnSession) commit(id txnproto.TxnID) (int64, error) {
	mark := strconv.FormatUint(uint64(id), 10)
	var otherwise []clientv3.Op
	if s.cluster.run.Faults().Any() {
		s.guards, s.puts = append(s.guards, unchanged(s.marker, s.markerRevision)), append(s.puts, clientv3.OpPut(s.marker, mark))
		otherwise = append(otherwise, clientv3.OpGet(s.marker))
	}
	done, err := s.send(s.guards, s.puts, otherwise)
	for err == abortError(txnproto.RPCTimeout) {
		done, err = s.send(s.guards, s.puts, otherwise)
	}
	if err != nil {
		return 0, err
	}
	if done.Succeeded {
		s.markerRevision = done.Header.Revision
		return s.markerRevision, nil
	}
	for _, response := range done.Responses {
		if found := response.GetResponseRange().Kvs; len(found) > 0 && string(found[0].Value) == mark {
			s.markerRevision = found[0].ModRevision
			return s.markerRevision, nil
		}
	}
	return 0, abortError(txnproto.Validation)
}

// send executes one Txn. Under a fault plan, a failure or a timeout makes the session find the leader,
// and is reported as RPCTimeout.
func (s *txnSession) send(guards []clientv3.Cmp, then, otherwise []clientv3.Op) (*clientv3.TxnResponse, error) {
	ctx, run := s.ctx, s.cluster.run
	if run.Faults().Any() {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, run.Faults().Timeouts().RPC)
		defer cancel()
	}
	response, err := s.leader.kv.Txn(ctx).If(guards...).Then(then...).Else(otherwise...).Commit()
	if err == nil || !run.Faults().Any() {
		return response, err
	}
	leader, err := s.cluster.findLeader(s.ctx)
	if err != nil {
		return nil, err
	}
	s.leader = leader
	return nil, abortError(txnproto.RPCTimeout)
}
