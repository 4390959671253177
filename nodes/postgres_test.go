package nodes

import (
	"testing"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/workloads"

	_ "interleave/txnproto/protocols"
)

// conduct runs one transaction after another for each client, tried until it commits, and
// returns the world when all are done.
func conduct(t *testing.T, shards, clients, requests int, w *workloads.FuncWorkload) *world {
	t.Helper()
	w.Bytes = 100
	if w.After == nil {
		w.After = func(_ *workloads.Tx, e txnproto.End) txnproto.After {
			if e.Reason != txnproto.NoReason {
				return txnproto.AfterRetry
			}
			return txnproto.AfterEnd
		}
	}
	seen := newWorld(t, setup{
		seed: 3, shards: shards, workload: w, protocol: txnproto.MustProtocol("postgres"),
		clients: client.Config{Clients: clients, PerClient: requests},
	})
	seen.seen.light = true
	seen.clients.Start()
	seen.loop.RunUntil(seen.loop.Now().Add(time.Minute))
	seen.finish()
	w.Close()
	return seen
}

// At read committed a statement sees one state of the database, whatever it does and on
// whatever shards, and the next another.
func TestStatementsReadOneSnapshot(t *testing.T) {
	for _, shards := range []int{1, 3} {
		apart, changed := 0, 0
		conduct(t, shards, 8, 200, &workloads.FuncWorkload{
			Keys: 6,
			Body: func(tx *workloads.Tx) error {
				if tx.Client()%2 == 0 { // from one row to another
					tx.Add(0, 1)
					tx.Add(5, -1)
					return nil
				}
				first := tx.Read(0).Value
				if first+tx.Read(5).Value != 0 {
					apart++
				}
				tx.Talk()
				rows := tx.Do(txnproto.Op{Kind: txnproto.Read, Key: 5}, txnproto.Op{Kind: txnproto.Read, Key: 0})
				if rows[0].Value+rows[1].Value != 0 {
					apart++
				}
				if rows[1].Value != first {
					changed++
				}
				return nil
			},
		})
		if apart > 0 || changed == 0 {
			t.Errorf("%d shards: %d statements saw half a transfer, want none; %d saw another state than the one before, want some", shards, apart, changed)
		}
	}
}

// A transaction at repeatable read has the snapshot of its first statement, not of its begin.
func TestSnapshotOfTheFirstStatement(t *testing.T) {
	var saw []txnproto.Value
	conduct(t, 1, 2, 1, &workloads.FuncWorkload{
		Keys:  1,
		Level: func(*workloads.Tx) txnproto.Level { return txnproto.RepeatableRead },
		Body: func(tx *workloads.Tx) error {
			tx.Talk() // begin
			if tx.Client() == 0 {
				tx.Think(50 * time.Millisecond)
				saw = append(saw, tx.Read(0).Value)
				tx.Talk()
				tx.Think(100 * time.Millisecond)
				saw = append(saw, tx.Read(0).Value)
				return nil
			}
			if tx.Earlier() == 1 {
				tx.Think(100 * time.Millisecond)
			}
			tx.Add(0, 1)
			return nil
		},
		After: func(tx *workloads.Tx, _ txnproto.End) txnproto.After {
			if tx.Client() == 1 && tx.Earlier() == 0 {
				return txnproto.AfterAnother
			}
			return txnproto.AfterEnd
		},
	})
	if len(saw) != 2 || saw[0] != 1 || saw[1] != 1 {
		t.Errorf("it saw %v, want 1, committed after its begin, and 1 again", saw)
	}
}

// The manual's example of a delete at read committed (sec. 13.2.1): of two rows with 9 and 10
// hits, which an update is about to raise, it deletes neither, though there is one with 10 hits
// before and after.
func TestDeleteBesideAnUpdate(t *testing.T) {
	looked := 0
	w := conduct(t, 1, 2, 1, &workloads.FuncWorkload{
		Keys: 2, Value: func(k txnproto.Key) txnproto.Value { return 9 + txnproto.Value(k) },
		Body: func(tx *workloads.Tx) error {
			if tx.Client() == 0 {
				tx.Add(0, 1)
				tx.Add(1, 1)
				tx.Think(50 * time.Millisecond)
				return nil
			}
			tx.Think(20 * time.Millisecond)
			for _, r := range append([]txnproto.Row(nil), tx.Scan(0, 2)...) {
				if r.Value != 10 {
					continue
				}
				looked++
				if tx.ReadForUpdate(r.Key).Value == 10 {
					tx.Delete(r.Key)
				}
			}
			return nil
		},
	})
	for k := range txnproto.Key(2) {
		if r := w.cluster.View().Get(k); !r.Exists || r.Value != 10+txnproto.Value(k) {
			t.Errorf("row %d is %+v, want %d hits", k, r, 10+k)
		}
	}
	if looked != 1 {
		t.Errorf("the delete has looked at %d rows, want the one that had 10 hits", looked)
	}
}

// A hundred increments of one counter by ten clients, in ways that people write them.
func TestLostUpdates(t *testing.T) {
	readThenWrite := func(tx *workloads.Tx) {
		n := tx.Read(0).Value
		tx.Talk()
		tx.Write(0, n+1)
	}
	for _, c := range []struct {
		name    string
		level   txnproto.Level
		add     func(tx *workloads.Tx)
		loses   bool
		retries bool
	}{
		{"read committed", txnproto.ReadCommitted, readThenWrite, true, false},
		{"for update", txnproto.ReadCommitted, func(tx *workloads.Tx) {
			n := tx.ReadForUpdate(0).Value
			tx.Talk()
			tx.Write(0, n+1)
		}, false, false},
		{"one statement", txnproto.ReadCommitted, func(tx *workloads.Tx) { tx.Add(0, 1) }, false, false},
		{"repeatable read", txnproto.RepeatableRead, readThenWrite, false, true},
		{"serializable", txnproto.Serializable, readThenWrite, false, true},
	} {
		w := conduct(t, 1, 10, 10, &workloads.FuncWorkload{
			Keys:  1,
			Level: func(*workloads.Tx) txnproto.Level { return c.level },
			Body:  func(tx *workloads.Tx) error { c.add(tx); return nil },
		})
		end, retries := w.cluster.View().Get(0).Value, w.seen.attempts-100
		t.Logf("%s: %d of 100, %d retries", c.name, end, retries)
		if end < 100 != c.loses || end > 100 || retries > 0 != c.retries {
			t.Errorf("%s: %d of 100 with %d retries; updates are lost: want %v; retries: want %v", c.name, end, retries, c.loses, c.retries)
		}
	}
}
