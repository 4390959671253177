package followed

import (
	"strings"
	"testing"
	"time"

	"interleave/nodes/runevent"
	"interleave/reports/analysis/replay"
	"interleave/txnproto"
)

func TestDoubtNamesTheElection(t *testing.T) {
	d := &replay.Doubt{
		Shard: 1, Span: replay.Span{End: 4 * time.Second}, Holders: make([]replay.Holder, 1), Outcome: txnproto.Aborted,
		Election: &replay.Election{Span: replay.Span{Begin: 2 * time.Second, End: 3250 * time.Millisecond}},
	}
	d.Resolver.Node = runevent.NoNode
	doubt := doubtOf(d, &replay.Intervals{}, 5*time.Second, nil)
	if got := doubt.interval(); !strings.Contains(got, "after which s1 took another 1.25") {
		t.Error(got)
	}
}
