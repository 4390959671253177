package wire

import (
	"encoding/json"
	"reflect"
	"testing"

	"interleave/txnproto"
)

func TestCloneSurvivesReuseOfTheOriginal(t *testing.T) {
	var p Pool
	set := func(m *Message, k txnproto.Key) {
		m.Tx.ID, m.LeaderTerm, m.Link = txnproto.TxnID(k), uint32(k), Link{Seq: uint64(k)}
		m.Carry([]txnproto.Op{{Key: k}, {Key: k + 1}})
		m.Result.Rows = append(m.Result.Rows, txnproto.Row{Key: k})
		m.Turn()
		m.Result.Rows = append(m.Result.Rows, txnproto.Row{Key: k + 1})
		m.Ahead, m.Puts = append(m.Ahead, txnproto.Op{Key: k}), append(m.Puts, txnproto.Put{Key: k})
		m.Participants = append(m.Participants, Participant{Slot: int32(k)})
		m.Control.Txns = append(m.Control.Txns, txnproto.TxnID(k))
		m.Control.Batch = m.OwnBatch()
		m.Batch.Add(txnproto.BatchTxn{ID: txnproto.TxnID(k)}, []txnproto.Claim{{Key: k}})
	}
	text := func(m *Message) string {
		b, err := json.Marshal(m)
		if err != nil {
			t.Fatal(err)
		}
		return string(b)
	}
	m := p.New(MsgControl)
	set(m, 1)
	want, c := text(m), p.Clone(m)
	p.Free(m)
	set(p.New(MsgControl), 7)
	if got := text(c); got != want || c.Index() == m.Index() {
		t.Errorf("clone is\n%s\nwant\n%s", got, want)
	}
}

func TestPool(t *testing.T) {
	var p Pool
	a, b := p.New(MsgOp), p.New(MsgVote)
	if p.At(a.Index()) != a || p.At(b.Index()) != b || p.Live() != 2 {
		t.Fatalf("two messages, %d live", p.Live())
	}
	for _, kind := range []MsgKind{MsgOp, MsgReply, MsgCommit, MsgVote, MsgControl} {
		a.Kind = kind
		a.Result.Rows = append(a.Result.Rows, txnproto.Row{Key: 1})
		a.Tx.ID, a.Outcome, a.ReadOnly, a.Wrote = 4, txnproto.Committed, true, 2
		switch kind {
		case MsgOp: // an operation at the lock point
			a.LockPoint, a.Ahead = true, append(a.Ahead, txnproto.Op{Key: 2})
		case MsgReply: // the reply to a Sequence operation
			a.Op.Kind = txnproto.Sequence
			a.OwnBatch().Claims = append(a.OwnBatch().Claims, txnproto.Claim{})
		case MsgCommit:
			a.Participants = append(a.Participants, Participant{Shard: 1})
		case MsgVote:
			a.Vote[1], a.Puts = 3, append(a.Puts, txnproto.Put{Key: 2})
		default:
			a.Control.Txns = append(a.Control.Txns, 5)
		}
		index := a.Index()
		p.Free(a)
		c := p.New(MsgDecide)
		if c.Index() != index || c.Kind != MsgDecide || p.Live() != 2 {
			t.Errorf("a freed message is not used again: %+v", c)
		}
		if c.Tx != (txnproto.Info{}) || c.Op != (txnproto.Op{}) || c.Outcome != txnproto.Undecided || c.ReadOnly || c.LockPoint || c.Wrote != 0 || c.Vote != (txnproto.Vote{}) ||
			len(c.Participants)+len(c.Control.Txns)+len(c.Result.Rows)+len(c.Ahead)+len(c.Puts) != 0 || c.Batch != nil && len(c.Batch.Claims) != 0 {
			t.Errorf("a message used again is not empty: %+v, %+v", c, c.Extra)
		}
	}
	if cap(a.Participants) == 0 || cap(a.Control.Txns) == 0 || cap(a.Result.Rows) == 0 || cap(a.Ahead) == 0 || cap(a.Puts) == 0 {
		t.Error("a freed message loses its memory")
	}
}

// fill gives v, and everything that it contains, a value other than zero.
func fill(v reflect.Value) {
	v = reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Elem() // makes v settable even if it is an unexported field
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i))
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0))
	case reflect.Array:
		for i := range v.Len() {
			fill(v.Index(i))
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem())
	case reflect.Interface:
		v.Set(reflect.ValueOf(&txnproto.Batch{}))
	case reflect.Bool:
		v.SetBool(true)
	default:
		v.Set(reflect.ValueOf(1).Convert(v.Type()))
	}
}

// walk traverses v recursively, including the elements of slices. For each slice, interface and scalar that it finds,
// it calls the function leaf with the field path and the value.
func walk(path string, v reflect.Value, leaf func(string, reflect.Value)) {
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			walk(path+"."+v.Type().Field(i).Name, v.Field(i), leaf)
		}
	case reflect.Pointer:
		if !v.IsNil() {
			walk(path, v.Elem(), leaf)
		}
	case reflect.Slice:
		leaf(path, v)
		for i := range v.Len() {
			walk(path+"[]", v.Index(i), leaf)
		}
	default:
		leaf(path, v)
	}
}

// TestPoolHandlesEveryField fails if Extra.reset does not clear a new field, or if Pool.Clone does not copy a new
// slice.
func TestPoolHandlesEveryField(t *testing.T) {
	for _, kind := range []MsgKind{MsgOp, MsgReply, MsgVote, MsgControl} {
		var p Pool
		m := p.New(kind)
		fill(reflect.ValueOf(m).Elem())
		m.Kind, m.index, m.Control.Batch = kind, 0, m.Batch

		c := p.Clone(m)
		if c.index = m.index; !reflect.DeepEqual(c, m) {
			t.Errorf("%v: the clone is\n%+v %+v\nwant\n%+v %+v", kind, c, c.Extra, m, m.Extra)
		}
		arrays := map[uintptr]bool{}
		walk("m", reflect.ValueOf(m), func(_ string, v reflect.Value) {
			if v.Kind() == reflect.Slice {
				arrays[v.Pointer()] = true
			}
		})
		walk("m", reflect.ValueOf(c), func(path string, v reflect.Value) {
			if v.Kind() == reflect.Slice && arrays[v.Pointer()] {
				t.Errorf("%v: Clone shares %s with the original", kind, path)
			}
		})

		p.Free(m)
		walk("m", reflect.ValueOf(m), func(path string, v reflect.Value) {
			if !v.IsZero() && (v.Kind() != reflect.Slice || v.Len() > 0) {
				t.Errorf("%v: Free leaves %s set", kind, path)
			}
		})
	}
}

func TestPlainMessageMustHaveEmptyExtra(t *testing.T) {
	var p Pool
	m := p.New(MsgOp)
	m.OwnBatch()
	m.requireEmptyExtra()
	m.Series = 1
	defer func() {
		if recover() == nil {
			t.Error("no panic for a plain message with a Series")
		}
	}()
	m.requireEmptyExtra()
}
