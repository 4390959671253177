package note

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// The texts are those in results that release 0.4.0 stored.
func TestDecode(t *testing.T) {
	for _, want := range []Note{
		{ScriptFailures, Remark, Args{Count: 1, Detail: "a: b"}, "1 script execution failed: a: b"},
		{ScriptFailures, Remark, Args{Count: 12, Detail: "x"}, "12 script executions failed; first error: x"},
		{Unmodelled, Caveat, Args{Detail: "triggers are ignored"}, "caveat: triggers are ignored"},
		{ModelledServer, Server, Args{Detail: "MySQL 8"}, "innodb models MySQL 8"},
		{FreeTimestamps, Bias, Args{}, "bias: the timestamp counter is free; --timestamps oracle adds a round trip"},
		{ImmediateWrites, Bias, Args{}, "bias: a round trip per write; try --write-path buffered"},
		{Other, Bias, Args{Detail: "priorities have no effect"}, "bias: priorities have no effect"},
		{Other, Bottleneck, Args{Detail: "a network link is saturated (--bandwidth)"}, "bottleneck: a network link is saturated (--bandwidth)"},
		{Other, ProtocolRemark, Args{Detail: "etcd always runs with --shards 1"}, "etcd always runs with --shards 1"},
		{Other, Remark, Args{Detail: "no script execution failed: good"}, "no script execution failed: good"},
	} {
		if got := Decode(want.Text, "etcd"); !cmp.Equal(got, want) {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}

func TestMatchPrefersTypedNotes(t *testing.T) {
	reworded := Note{Kind: ScriptFailures, Category: Remark, Args: Args{Count: 3}, Text: "three scripts went wrong"}
	removed := CPUSaturated.Note()
	got := Match([]string{"caveat: added by a program", reworded.Text}, []Note{removed, reworded}, "2pl")
	if len(got) != 2 || got[0].Category != Caveat || !cmp.Equal(got[1], reworded) {
		t.Errorf("got %+v", got)
	}
}

func TestChangesAreStoredWithTheirText(t *testing.T) {
	n := AwaitsRetries.With(Args{Changes: Changes{}.Set("retry", "immediate").Omit("backoff").Omit("jitter")})
	const want = `{"advice":"--retry immediate without --backoff and --jitter",` +
		`"changes":[{"setting":"retry","value":"immediate"},{"setting":"backoff"},{"setting":"jitter"}]}`
	stored, err := json.Marshal(n.Args)
	if err != nil || string(stored) != want {
		t.Errorf("got %s, %v; want %s", stored, err, want)
	}
	var read Args
	if err := json.Unmarshal(stored, &read); err != nil || !cmp.Equal(read, n.Args) {
		t.Errorf("read %+v, %v; want %+v", read, err, n.Args)
	}
}

// Release 0.5.0 stored advice only as text.
func TestStoredAdviceIsKept(t *testing.T) {
	const stored = `{"kind":"window-too-short","category":"remark","args":{"duration_ns":6355139533,"advice":"--requests 13400 or more"},
		"text":"the measurement window of 6.36s is too short for reliable confidence intervals: use --requests 13400 or more"}`
	var n Note
	if err := json.Unmarshal([]byte(stored), &n); err != nil || !cmp.Equal(n, n.Kind.With(n.Args)) {
		t.Errorf("read %+v, %v; want the same note as %+v", n, err, n.Kind.With(n.Args))
	}
}

func TestKindOfALaterRelease(t *testing.T) {
	if n := (Note{Kind: "new", Category: Caveat, Text: "as stored"}); n.For("2pl") != n.Text {
		t.Errorf("got %q, want the stored text", n.For("2pl"))
	}
}

func TestKindsAreDistinct(t *testing.T) {
	seen := map[Kind]bool{}
	for _, kind := range Kinds() {
		if seen[kind] {
			t.Errorf("%s is defined twice", kind)
		}
		seen[kind] = true
	}
}
