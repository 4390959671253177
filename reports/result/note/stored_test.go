package note

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

// The texts are those in results that release 0.4.0 stored.
func TestDecode(t *testing.T) {
	for _, want := range []Note{
		{"errors", Remark, Args{Count: 1, Detail: "a: b"}, "1 script execution failed: a: b"},
		{"errors", Remark, Args{Count: 12, Detail: "x"}, "12 script executions failed; first error: x"},
		{"unmodelled", Caveat, Args{Detail: "triggers are ignored"}, "caveat: triggers are ignored"},
		{"modelled-server", Server, Args{Detail: "MySQL 8"}, "innodb models MySQL 8"},
		{"uneven-default", Bias, Args{}, "bias: the timestamp counter is free; --timestamps oracle adds a round trip"},
		{"uneven-default", Bias, Args{}, "bias: a round trip per write; try --write-path buffered"},
		{"other", Bias, Args{Detail: "priorities have no effect"}, "bias: priorities have no effect"},
		{"other", Bottleneck, Args{Detail: "a network link is saturated (--bandwidth)"}, "bottleneck: a network link is saturated (--bandwidth)"},
		{"other", ProtocolRemark, Args{Detail: "etcd always runs with --shards 1"}, "etcd always runs with --shards 1"},
		{"other", Remark, Args{Detail: "no script execution failed: good"}, "no script execution failed: good"},
	} {
		if got := Decode(want.Text, "etcd"); !cmp.Equal(got, want) {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}

func TestMatchPrefersTypedNotes(t *testing.T) {
	reworded := Note{Kind: "errors", Category: Remark, Args: Args{Count: 3}, Text: "three scripts went wrong"}
	removed := Note{Kind: "cpu-saturated", Text: "bottleneck: CPUs"}
	got := Match([]string{"caveat: added by a program", reworded.Text}, []Note{removed, reworded}, "2pl")
	if len(got) != 2 || got[0].Category != Caveat || !cmp.Equal(got[1], reworded) {
		t.Errorf("got %+v", got)
	}
}
