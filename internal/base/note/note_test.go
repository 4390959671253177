package note

import (
	"encoding/json"
	"os"
	"strings"
	"testing"
	"time"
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
		if got := Decode(want.Text, "etcd"); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}

func TestMatchPrefersTypedNotes(t *testing.T) {
	reworded := Note{Kind: ScriptFailures, Category: Remark, Args: Args{Count: 3}, Text: "three scripts went wrong"}
	removed := CPUSaturated.Note()
	got := Match([]string{"caveat: added by a program", reworded.Text}, []Note{removed, reworded}, "2pl")
	if len(got) != 2 || got[0].Category != Caveat || got[1] != reworded {
		t.Errorf("got %+v", got)
	}
}

func TestKindOfALaterRelease(t *testing.T) {
	if n := (Note{Kind: "new", Category: Caveat, Text: "as stored"}); n.For("2pl") != n.Text {
		t.Errorf("got %q, want the stored text", n.For("2pl"))
	}
}

// The manual lists each kind with its category and the arguments that its text depends on.
func TestKindsAreDocumented(t *testing.T) {
	manual, err := os.ReadFile("../../../docs/result-json.md")
	if err != nil {
		t.Fatal(err)
	}
	each := []Args{
		{Protocol: "x"},
		{Setting: "x"},
		{Value: "x"},
		{Subject: "x"},
		{Count: 7},
		{Total: 7},
		{Share: 0.5},
		{Duration: time.Second},
		{Limit: time.Second},
		{Detail: "x"},
		{Advice: "x"},
	}
	seen := map[Kind]bool{}
	for _, kind := range Kinds() {
		if seen[kind] {
			t.Errorf("%s is defined twice", kind)
		}
		seen[kind] = true
		var row string
		for line := range strings.Lines(string(manual)) {
			if cells := strings.Split(line, "|"); len(cells) > 3 && strings.Contains(cells[1], "`"+string(kind)+"`") {
				row = line
			}
		}
		want := []string{string(kind.Note().Category)}
		for _, args := range each {
			if kind.With(args).Text != kind.Note().Text {
				text, _ := json.Marshal(args)
				want = append(want, "`"+strings.Split(string(text), `"`)[1]+"`")
			}
		}
		for _, word := range want {
			if !strings.Contains(row, word) {
				t.Errorf("docs/result-json.md has no row for `%s` with %s", kind, word)
			}
		}
	}
}
