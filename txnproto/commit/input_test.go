package commit_test

import (
	"reflect"
	"testing"

	"interleave/txnproto/commit"
)

// A field that is added to txnproto.Info must survive a leader change too.
func TestInputEncodingKeepsTheAttempt(t *testing.T) {
	in := commit.Input{Seed: 1 << 60, Call: 3, Since: 1 << 40}
	tx := reflect.ValueOf(&in.Tx).Elem()
	for i := range tx.NumField() {
		switch f := tx.Field(i); {
		case f.CanInt():
			f.SetInt(int64(10 + i))
		case f.CanUint():
			f.SetUint(uint64(10 + i))
		default:
			f.SetBool(true)
		}
	}
	in.Tx.CommitTS, in.Tx.Place = 0, 0 // a submitted attempt has neither
	var got commit.Input
	rest := got.Decode(append(in.AppendTo(nil), 42))
	if in.Recovered = true; got != in || len(rest) != 1 {
		t.Errorf("got %+v followed by %v, want %+v followed by [42]", got, rest, in)
	}
}
