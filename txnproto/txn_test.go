package txnproto_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"interleave/txnproto"
)

// TestWorkspace compares a branch's writes with a map, over several lives of
// the branch, on both sides of the size from which they are indexed.
func TestWorkspace(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		tx := txnproto.Txn{Slot: 3}
		for range rapid.IntRange(1, 4).Draw(t, "lives") {
			model := map[txnproto.Key]txnproto.Put{}
			var order []txnproto.Key
			for range rapid.IntRange(0, 60).Draw(t, "writes") {
				p := txnproto.Put{Key: txnproto.Key(rapid.IntRange(0, 30).Draw(t, "k")), Value: txnproto.Value(rapid.IntRange(0, 9).Draw(t, "v")), Deleted: rapid.Bool().Draw(t, "d")}
				if _, ok := model[p.Key]; !ok {
					order = append(order, p.Key)
				}
				model[p.Key] = p
				tx.SetPut(p)
			}
			for range rapid.IntRange(0, 20).Draw(t, "drops") {
				n := len(order) - 1
				if n < 0 {
					break
				}
				delete(model, order[n])
				order = order[:n]
				tx.DropLastPut()
			}
			for k := range txnproto.Key(32) {
				got := tx.Put(k)
				want, ok := model[k]
				if (got != nil) != ok || ok && *got != want {
					t.Fatalf("key %d: %v, want %v %v", k, got, want, ok)
				}
			}
			for i, k := range order {
				if tx.Puts[i].Key != k {
					t.Fatalf("write %d is of key %d, want %d", i, tx.Puts[i].Key, k)
				}
			}
			if len(tx.Puts) != len(order) {
				t.Fatalf("%d writes of %d keys", len(tx.Puts), len(order))
			}
			tx.ID, tx.Ops = 9, 4
			tx.Reset()
			if tx.Slot != 3 || tx.ID != 0 || tx.Ops != 0 || len(tx.Puts) != 0 {
				t.Fatalf("after Reset: %+v", tx)
			}
		}
	})
}

func TestWorkspaceAllocatesNothingTwice(t *testing.T) {
	var tx txnproto.Txn
	fill := func() {
		tx.Reset()
		for k := range txnproto.Key(100) {
			tx.SetPut(txnproto.Put{Key: k})
		}
	}
	fill()
	if n := testing.AllocsPerRun(50, fill); n > 0 {
		t.Errorf("%v allocations for a large workspace filled again", n)
	}
}

func TestParams(t *testing.T) {
	defs := []txnproto.Param{
		{Name: "n", Kind: txnproto.ParamInt, Default: "3", Min: 1, Max: 9},
		{Name: "x", Kind: txnproto.ParamFloat, Default: "0.5", Min: 0, Max: 1},
		{Name: "on", Kind: txnproto.ParamBool, Default: "true"},
		{Name: "wait", Kind: txnproto.ParamDuration, Default: "10ms"},
		{Name: "how", Kind: txnproto.ParamChoice, Default: "a", Choices: []string{"a", "b"}},
		{Name: "text", Kind: txnproto.ParamString, Default: "t"},
	}
	p, err := txnproto.NewParams("test", defs, map[string]string{"n": "4", "how": "b"})
	if err != nil {
		t.Fatal(err)
	}
	if p.Int("n") != 4 || p.Float("x") != 0.5 || !p.Bool("on") || p.Duration("wait") != 10*time.Millisecond || p.Choice("how") != "b" || p.String("text") != "t" {
		t.Errorf("%+v", p)
	}
	for name, bad := range map[string]string{"n": "10", "x": "1.5", "on": "maybe", "wait": "-1s", "how": "c", "none": "1"} { // order: each by itself
		_, err := txnproto.NewParams("test", defs, map[string]string{name: bad})
		if err == nil || !strings.Contains(err.Error(), name) || name != "none" && !strings.Contains(err.Error(), strings.TrimPrefix(bad, "-1")) {
			t.Errorf("%s = %s: error %v", name, bad, err)
		}
	}
	if _, err := txnproto.NewParams("test", defs, map[string]string{"x": "NaN"}); err == nil {
		t.Error("x may be NaN")
	}
}

// Every message carries an Info, so its size affects the speed of every run.
func TestInfoSize(t *testing.T) {
	if size := reflect.TypeFor[txnproto.Info]().Size(); size > 72 {
		t.Errorf("Info has %d bytes, want at most 72", size)
	}
}
