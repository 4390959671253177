package timeline

import (
	"strings"
	"testing"

	"interleave/txnproto"
)

// TestKeysHaveNames where the workload gives them some.
func TestKeysHaveNames(t *testing.T) {
	l := &Life{KeyName: func(txnproto.Key) string { return "district 1.3" }}
	w := &Wait{Key: 7, For: []Who{{Request: 4, Client: 2}}, End: 1000}
	if got := l.wait(&Attempt{}, w); !strings.HasSuffix(got, "for client 2 on district 1.3") {
		t.Error(got)
	}
	a := &Attempt{Ending: Aborted, Reason: txnproto.WriteConflict, Key: 7, KeyKnown: true}
	if got := l.cause(a); !strings.HasSuffix(got, " on district 1.3") {
		t.Error(got)
	}
	l.KeyName = nil
	if got := l.wait(&Attempt{}, w); !strings.HasSuffix(got, " on key 7") {
		t.Error(got)
	}
}
