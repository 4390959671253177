package main

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"

	"interleave/sim/stepwise"
	"interleave/txnproto/schedule"
)

// TestSchedulesOnEtcd compares what simulate schedule shows under etcd with a real cluster: every value that is read,
// and whether each transaction commits. The STM clients are the library's own.
func TestSchedulesOnEtcd(t *testing.T) {
	s, run := runOf(t, "etcd --keys 1 --ops 1 --distribution uniform")
	t.Parallel()
	d, err := deploy(t.Context(), s, run)
	if err != nil {
		t.Fatal(err)
	}
	defer d.close()
	client := clientv3.NewCtxClient(t.Context())
	defer client.Close()
	client.KV = d.cluster.(*etcdCluster).leader.kv

	texts := []string{
		"r1(x) r2(x) w1(x=11) w2(x=12) c1 c2", "r1(x) r2(x) w1(x=11) w2(x=12) c2 c1", // lost update
		"r1(x) r1(y) r2(x) r2(y) w1(x=11) w2(y=12) c1 c2", // write skew
		"r1(x) w2(x=11) w2(y=12) c2 r1(y) c1",             // read skew
		"w1(x=11) c1 r2(x) c2", "w1(x=11) r2(x) c1 c2",    // read after write
		"b1 w2(x=11) c2 r1(x) c1", "w1(y=11) r1(y) w2(x=12) c2 r1(x) c1", // when the revision is chosen
		"w1(x=11) w2(x=12) c1 c2", "r1(y) w2(x=12) c2 w1(x=11) c1", // blind writes
		"r1(x) r2(y) r2(x) r1(y) c1 c2",
	}
	random := rand.New(rand.NewPCG(1, 1))
	for range 40 {
		texts = append(texts, randomSchedule(random))
	}
	for _, text := range texts {
		s, err := schedule.Parse("x=1 y=2; " + text)
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range []struct {
			client, reads string
			run           transactor
		}{
			{"txn", "linearizable", guardedTxn},
			{"stm", "linearizable", librarySTM(concurrency.SerializableSnapshot)},
			{"stm", "serializable", librarySTM(concurrency.RepeatableReads)},
		} {
			model, err := stepwise.Run("etcd", map[string]string{"client": c.client, "reads": c.reads}, s, stepwise.Options{})
			if err != nil {
				t.Fatal(err)
			}
			if got, want := modelAnswers(model), realAnswers(t, client, s, c.run); !slices.Equal(got, want) {
				t.Errorf("client=%s reads=%s: %s\nmodel %q\netcd  %q", c.client, c.reads, text, got, want)
			}
		}
	}
}

// randomSchedule interleaves three transactions on x and y.
func randomSchedule(r *rand.Rand) string {
	left := []int{2 + r.IntN(3), 2 + r.IntN(3), 2 + r.IntN(3)}
	var ops []string
	for slices.Max(left) > 0 {
		i, item := r.IntN(len(left)), "xy"[r.IntN(2)]
		switch left[i]--; {
		case left[i] < 0:
		case left[i] == 0:
			ops = append(ops, fmt.Sprintf("c%d", i+1))
		case r.IntN(2) == 0:
			ops = append(ops, fmt.Sprintf("r%d(%c)", i+1, item))
		default:
			ops = append(ops, fmt.Sprintf("w%d(%c=%d)", i+1, item, 10+len(ops)))
		}
	}
	return strings.Join(ops, " ")
}

// modelAnswers lists the result of each read and commit, and then the final values.
func modelAnswers(r *stepwise.Result) (answers []string) {
	for _, s := range r.Steps {
		for _, read := range s.Reads {
			answers = append(answers, strconv.FormatInt(read.Value, 10))
		}
		if s.Event == stepwise.StepCommitted || s.Event == stepwise.StepAborted {
			answers = append(answers, string(s.Event))
		}
	}
	for _, v := range r.Final {
		answers = append(answers, v.Number())
	}
	return answers
}

// realAnswers is modelAnswers on a real cluster. Each transaction is a coroutine that pauses after each operation.
func realAnswers(t *testing.T, client *clientv3.Client, s *schedule.Schedule, run transactor) (answers []string) {
	if _, err := client.Txn(t.Context()).Then(clientv3.OpPut("x", "1"), clientv3.OpPut("y", "2")).Commit(); err != nil {
		t.Fatal(err)
	}
	var op schedule.Op
	resume := map[schedule.Txn]func() (struct{}, bool){}
	for _, txn := range s.Txns() {
		resume[txn], _ = iter.Pull(func(pause func(struct{}) bool) {
			err := run(t.Context(), client, func(get func(string) string, put func(key, value string)) {
				for ; op.Kind != schedule.Commit; pause(struct{}{}) {
					if op.Kind == schedule.Read {
						answers = append(answers, get(string(op.Item)))
					} else if op.Kind == schedule.Write {
						put(string(op.Item), op.Value.String())
					}
				}
			})
			switch err {
			case nil:
				answers = append(answers, string(stepwise.StepCommitted))
			case errGuardFailed:
				answers = append(answers, string(stepwise.StepAborted))
			default:
				t.Error(err)
			}
		})
	}
	for _, op = range s.Ops {
		resume[op.Txn]()
	}
	for _, item := range s.Items() {
		got, err := client.Get(t.Context(), string(item))
		if err != nil {
			t.Fatal(err)
		}
		answers = append(answers, string(got.Kvs[0].Value))
	}
	return answers
}

// A transactor makes one attempt at a transaction.
type transactor func(context.Context, *clientv3.Client, transactionBody) error

type transactionBody func(get func(key string) string, put func(key, value string))

var errGuardFailed = errors.New("a guard has failed")

func librarySTM(isolation concurrency.Isolation) transactor {
	return func(_ context.Context, client *clientv3.Client, body transactionBody) error {
		retry := false
		_, err := concurrency.NewSTM(client, func(stm concurrency.STM) error {
			if retry {
				return errGuardFailed
			}
			retry = true
			body(func(key string) string { return stm.Get(key) }, func(key, value string) { stm.Put(key, value) })
			return nil
		}, concurrency.WithIsolation(isolation))
		return err
	}
}

// guardedTxn reads at one revision, and commits with If(unchanged).Then(puts).
func guardedTxn(ctx context.Context, client *clientv3.Client, body transactionBody) (err error) {
	var revision int64
	var guards []clientv3.Cmp
	written := map[string]string{}
	body(func(key string) string {
		if value, own := written[key]; own {
			return value
		}
		got, getErr := client.Get(ctx, key, clientv3.WithRev(revision))
		if getErr != nil {
			err = getErr
			return ""
		}
		if guards = append(guards, unchanged(key, got.Kvs[0].ModRevision)); revision == 0 {
			revision = got.Header.Revision
		}
		return string(got.Kvs[0].Value)
	}, func(key, value string) { written[key] = value })
	if err != nil || len(written) == 0 {
		return err
	}
	var puts []clientv3.Op
	for key, value := range written {
		puts = append(puts, clientv3.OpPut(key, value))
	}
	done, err := client.Txn(ctx).If(guards...).Then(puts...).Commit()
	if err == nil && !done.Succeeded {
		return errGuardFailed
	}
	return err
}
