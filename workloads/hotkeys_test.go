package workloads

import (
	"testing"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
)

func TestPositionOfTheHotKeys(t *testing.T) {
	for _, c := range []struct {
		every, offset string
		progress      clienthook.Progress
		first         txnproto.Key
	}{
		{"100", "0", clienthook.Progress{Rounds: 350, HasRounds: true}, 30},
		{"100", "0", clienthook.Progress{Rounds: 350}, 0}, // The client's own requests count.
		{"2s", "0", clienthook.Progress{Elapsed: 5 * time.Second, Rounds: 350, HasRounds: true}, 20},
		{"2s", "0.25", clienthook.Progress{}, 250},
		{"2s", "0.99", clienthook.Progress{Elapsed: 5 * time.Second}, 10},
	} {
		w, err := New("ycsb", map[string]string{
			"distribution": "moving-hotspot", "keys": "1000", "hot-data": "0.01", "hot-ops": "1", "every": c.every, "hot-offset": c.offset,
		}, 1)
		if err != nil {
			t.Fatal(err)
		}
		g := w.Generator(1, "client/0", 0)
		g.(clienthook.ProgressSetter).SetProgress(c.progress)
		for _, op := range g.Next(nil).(txnproto.Declarer).Declare(nil) {
			if op.Key < c.first || op.Key >= c.first+10 {
				t.Errorf("%+v: key %d is hot", c, op.Key)
			}
		}
	}
}
