package audit

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// replayTimed runs a trace in the form of replay's, in which "@N" moves the time to N milliseconds.
// Every transaction has the given bound.
func replayTimed(t *testing.T, bound time.Duration, trace string) (Violation, Staleness) {
	b, started := newBench(), map[int]bool{}
	cfg := b.Config
	cfg.Staleness, cfg.Clients = bound, 4
	cfg.MaxStaleness = func(*txnproto.Info) (time.Duration, bool) { return bound, true }
	b.Ledger = NewLedger(cfg)
	for step := range strings.SplitSeq(trace, ";") {
		words := strings.Fields(step)
		id, _ := strconv.Atoi(strings.TrimPrefix(words[0], "@"))
		if words[0][0] == '@' {
			b.now = event.Time(time.Duration(id) * time.Millisecond)
			continue
		}
		tx := &txnproto.Info{ID: txnproto.TxnID(id), Client: txnproto.ClientID(id / 10), Request: txnproto.RequestID(id)}
		if !started[id] {
			started[id] = true
			b.Started(tx)
		}
		if !b.step(tx, words[1], parseRows(words[2:])) {
			t.Fatalf("unknown step %q", step)
		}
	}
	return b.close().Staleness, b.TakeStaleness()
}

func TestStaleness(t *testing.T) {
	const (
		ms       = time.Millisecond
		done     = "; 30 commit; 30 committed"
		unlogged = "10 write 4=5; 10 commit; 10 committed; "
		// Version 2 is acknowledged at 0 ms, and version 1 at 8 ms.
		reordered = "10 write 4=5; 10 commit; 10 install 4=5@1; 20 write 4=6; 20 commit; 20 install 4=6@2; 20 committed; @8; 10 committed; "
	)
	overwritten := ""
	for i := 1; i <= 9; i++ { // version i is acknowledged at 10i ms
		overwritten += strings.ReplaceAll("@N0; 1N write 4=N; 1N commit; 1N install 4=N@N; 1N committed; ", "N", strconv.Itoa(i))
	}
	for _, c := range []struct {
		name, trace string
		bound, max  time.Duration
		want        string
	}{
		{"at the bound", wrote + "@10; 30 read 4=40" + done, 10 * ms, 10 * ms, ""},
		{"beyond it", wrote + "@11; 30 read 4=40" + done, 10 * ms, 11 * ms, "T30 read version 0 of key 4 on s1, but T10, which wrote version 1, was acknowledged 11ms before T30 began; the bound is 10ms"},
		{"newest version", wrote + "@11; 30 read 4=5@1; 30 read 5=50" + done, 10 * ms, 0, ""},
		{"bound of zero", wrote + "@1; 30 read 4=40" + done, 0, 0, "1ms before"},
		{"concurrent write", "30 read 5=50; @1; " + wrote + "@50; 30 read 4=40" + done, 0, 0, ""},
		{"installed but not acknowledged", "10 write 4=5; 10 commit; 10 install 4=5@1; @50; 30 read 4=40" + done + "; 10 committed", 0, 0, ""},
		{"aborted reader", wrote + "@50; 30 read 4=40; 30 aborted", 0, 0, ""},
		{"installed after the reader's commit", unlogged + "@11; 30 read 4=40" + done + "; @20; 10 install 4=5@1", 10 * ms, 11 * ms, "11ms before"},
		{"read ahead of the install", unlogged + "@11; 30 read 4=5@1" + done + "; 10 install 4=5@1", 0, 0, ""},
		{"acknowledged out of order", reordered + "@11; 30 read 4=40" + done, 10 * ms, 11 * ms, "T20, which wrote version 2"},
		{"oldest missed write", overwritten + "30 read 4=7@7" + done, 15 * ms, 10 * ms, ""},
		{"pruned writes", overwritten + "30 read 4=1@1" + done, 0, 0, "T30 read version 1"},
		{"scan misses an insert", "10 insert 12=1 12; 10 commit; 10 install 12=1@1; 10 committed; @1; 30 scan 9=20 9=90" + done, 0, 0, "version 0 of key 12"},
		{"insert beyond a scan's limit", "10 insert 12=1 12; 10 commit; 10 install 12=1@1; 10 committed; @1; 30 scan 9=20@1 9=90" + done, 0, 0, ""},
	} {
		got, observed := replayTimed(t, c.bound, c.trace)
		if !strings.Contains(string(got), c.want) || c.want == "" && got != "" || observed.Max != c.max {
			t.Errorf("%s: %q, with staleness %v; want %q, with %v", c.name, got, observed.Max, c.want, c.max)
		}
	}
}
