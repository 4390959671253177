package suite

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/internal/base/shell"
	"interleave/sim/stepwise"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/schedule"
	"interleave/txnproto/waitlist"
)

// A bug is a typical mistake in a first implementation of wait-die.
type bug string

const (
	noBug            bug = "none"
	reversed         bug = "reversed"
	newTimestamp     bug = "new-timestamp"
	neverDies        bug = "never-dies"
	keepsOnAbort     bug = "keeps-locks-on-abort"
	noWakeup         bug = "no-wakeup"
	uncheckedUpgrade bug = "unchecked-upgrade"
	shortReadLocks   bug = "short-read-locks"
	resolvesTwice    bug = "resolves-twice"
)

type rangeLock struct {
	holder             *txnproto.Txn
	lo, hi             txnproto.Key
	exclusive, pending bool
}

// waitDie is the protocol of the guide "Extend Interleave in Go", with one bug.
type waitDie struct {
	bug   bug
	host  txnproto.Host
	locks []rangeLock
	waits waitlist.List
}

func waitDieWith(b bug) *txnproto.Protocol {
	return &txnproto.Protocol{
		Name: "broken-wait-die-" + string(b), Family: "two-phase locking", Promise: "serializable", Help: "for tests", Source: "none",
		Draws: txnproto.DrawsFirst,
		New: func(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
			return &waitDie{bug: b, host: h, waits: waitlist.New(h)}
		},
	}
}

func (c *waitDie) dies(tx, holder *txnproto.Txn) bool {
	switch c.bug {
	case reversed:
		return holder.FirstTS > tx.FirstTS
	case newTimestamp:
		return holder.TS < tx.TS
	default:
		return holder.FirstTS < tx.FirstTS && c.bug != neverDies
	}
}

func (c *waitDie) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	l := rangeLock{holder: tx, lo: op.Key, hi: max(op.Key+1, op.End), exclusive: op.Kind.Writes() || op.Kind == txnproto.ReadForUpdate}
	upgrade := slices.ContainsFunc(c.locks, func(o rangeLock) bool { return o.holder == tx && o.lo == l.lo && o.hi == l.hi })
	var blocker *txnproto.Txn
	for _, o := range c.locks {
		conflicts := o.holder != tx && (l.exclusive || o.exclusive) && l.lo < o.hi && o.lo < l.hi
		switch {
		case !conflicts, upgrade && c.bug == uncheckedUpgrade:
		case c.dies(tx, o.holder):
			return txnproto.Abort(txnproto.WaitDie)
		case !o.pending:
			blocker = o.holder
		}
	}
	l.pending = blocker != nil
	if l.exclusive || l.pending || c.bug != shortReadLocks {
		c.locks = append(c.locks, l)
	}
	if l.pending {
		return c.waits.Wait(tx, op, blocker, op.Key)
	}
	return txnproto.Granted
}

func (c *waitDie) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

func (c *waitDie) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	if o == txnproto.Aborted && c.bug == keepsOnAbort {
		return
	}
	c.locks = slices.DeleteFunc(c.locks, func(l rangeLock) bool { return l.holder == tx })
	for _, w := range c.waits.Release(tx) {
		c.locks = slices.DeleteFunc(c.locks, func(l rangeLock) bool { return l.holder == w.Tx && l.pending })
		if v := c.Access(w.Tx, w.Op); !v.IsWaiting() && c.bug != noWakeup {
			c.host.Resolve(w.Tx, v)
			if c.bug == resolvesTwice {
				c.host.Resolve(w.Tx, v)
			}
		}
	}
}

func (c *waitDie) Recover(tx *txnproto.Txn) {
	for _, p := range tx.Puts {
		c.locks = append(c.locks, rangeLock{holder: tx, lo: p.Key, hi: p.Key + 1, exclusive: true})
	}
}

// typicalBugs has what the report must say, and what the command in it must print.
var typicalBugs = []struct {
	bug             bug
	report, stepped string
}{
	{reversed, "comparison of timestamps reversed", "executed b1 b2 w2(x) a1"},
	{newTimestamp, "compare Txn.FirstTS", "w(y) ABORTED: wait-die"},
	{neverDies, "T2 waits for key 1, blocked by T1", "DEADLOCK"},
	{keepsOnAbort, "does Finish release everything", "T2 has already ended"},
	{noWakeup, "T1 waits for key 2, blocked by T2, which has already ended", "T2 has already ended, but T1 was never woken"},
	{uncheckedUpgrade, "FAILED: lost update", "check FAILED"},
	{shortReadLocks, "FAILED: lost update", "check FAILED"},
	{resolvesTwice, "panic in suite.(*waitDie).Finish (report_test.go:", ""},
}

func init() {
	for _, c := range typicalBugs {
		txnproto.Register(waitDieWith(c.bug))
	}
	txnproto.Register(woundWaitWith(wakesAll))
}

// reportOn returns the report of the small checks on one shard, and of the small random schedules.
func reportOn(p *txnproto.Protocol) string {
	var failures []failure
	selected := regexp.MustCompile(`^interleavings.*, 1 shards$|^release|^oldest|^random schedules$`)
	all := slices.DeleteFunc(explorerOf(p, quickEffort).checks(), func(c check) bool { return !selected.MatchString(c.name) })
	for _, c := range all {
		if err := c.runGuarded(); err != nil {
			failures = append(failures, newFailure(c, "Test/"+c.name, err))
		}
	}
	return report(p, failures, len(all))
}

func TestTypicalBugsFitOneScreen(t *testing.T) {
	if text := reportOn(waitDieWith(noBug)); text != "" {
		t.Fatalf("without a bug:\n%s", text)
	}
	command := regexp.MustCompile(`schedule --protocol (\S+)( --retry)? "(.*)"`)
	for _, c := range typicalBugs {
		t.Run(string(c.bug), func(t *testing.T) {
			text := reportOn(waitDieWith(c.bug))
			checkFits(t, text)
			if !strings.Contains(text, c.report) || strings.Contains(text, "omitted") {
				t.Errorf("want all of a failure with %q, got\n%s", c.report, text)
			}
			m := command.FindStringSubmatch(strings.ReplaceAll(text, "\\\n    ", ""))
			if m == nil {
				t.Fatalf("no command in\n%s", text)
			}
			if c.stepped == "" {
				return // it panics too
			}
			s, err := schedule.Parse(m[3])
			if err != nil {
				t.Fatal(err)
			}
			r, err := stepwise.Run(m[1], nil, s, stepwise.Options{Retry: m[2] != ""})
			if err != nil {
				t.Fatal(err)
			}
			if got := r.Report(); !strings.Contains(strings.Join(strings.Fields(got), " "), c.stepped) {
				t.Errorf("want %q from %s, got\n%s", c.stepped, m[0], got)
			}
		})
	}
}

// T3 retries the request of T1 after T2 has begun, so its TS is newer than that of T2, and its FirstTS older.
func TestReportShowsAttemptsAndTimestamps(t *testing.T) {
	mustFail(t, waitDieWith(newTimestamp), "oldest request", "T2 (Attempt=1 TS=2 FirstTS=2), T3 (Attempt=2 TS=3 FirstTS=1)")
}

func checkFits(t *testing.T, text string) {
	t.Helper()
	lines := strings.Split(text, "\n")
	tooWide := func(line string) bool {
		unbreakable := shell.OnWindows && strings.HasPrefix(line, "  go ")
		return layout.Width(line) > reportWidth && !unbreakable
	}
	if len(lines) > reportLines || slices.ContainsFunc(lines, tooWide) {
		t.Errorf("does not fit the screen:\n%s", text)
	}
}

// woundWait is wound-wait with exclusive locks, and with one bug.
type woundWait struct{ waitDie }

const (
	ignoresRefusedKill bug = "ignores-refused-kill"
	wakesAll           bug = "wakes-all"
)

func woundWaitWith(b bug) *txnproto.Protocol {
	p := waitDieWith(b)
	p.Name = "broken-wound-wait-" + string(b)
	p.New = func(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
		return &woundWait{waitDie{bug: b, host: h, waits: waitlist.New(h)}}
	}
	return p
}

func (c *woundWait) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	l := rangeLock{holder: tx, lo: op.Key, hi: max(op.Key+1, op.End)}
	for _, o := range c.locks {
		if o.holder == tx || l.lo >= o.hi || o.lo >= l.hi {
			continue
		}
		if tx.FirstTS < o.holder.FirstTS {
			c.host.Kill(o.holder, txnproto.Wounded)
			if c.bug == ignoresRefusedKill {
				continue
			}
		}
		return c.waits.Wait(tx, op, o.holder, op.Key)
	}
	c.locks = append(c.locks, l)
	return txnproto.Granted
}

func (c *woundWait) Finish(tx *txnproto.Txn, _ txnproto.Outcome) {
	c.locks = slices.DeleteFunc(c.locks, func(l rangeLock) bool { return l.holder == tx })
	for _, w := range c.waits.Release(tx) {
		if c.bug == wakesAll {
			c.locks = append(c.locks, rangeLock{holder: w.Tx, lo: w.Op.Key, hi: max(w.Op.Key+1, w.Op.End)})
			c.host.Resolve(w.Tx, txnproto.Granted)
		} else if v := c.Access(w.Tx, w.Op); !v.IsWaiting() {
			c.host.Resolve(w.Tx, v)
		}
	}
}

func TestWoundWaitBugsAreShown(t *testing.T) {
	if text := reportOn(woundWaitWith(noBug)); text != "" {
		t.Fatalf("without a bug:\n%s", text)
	}
	for b, want := range map[bug]string{ // order: the cases are independent
		ignoresRefusedKill: "Host.Kill(abort: wounded) = false",
		wakesAll:           "schedule --protocol broken-wound-wait-wakes-all",
	} {
		text := reportOn(woundWaitWith(b))
		checkFits(t, text)
		if !strings.Contains(text, want) {
			t.Errorf("%s: want %q, got\n%s", b, want, text)
		}
	}
}

// TestRandomRunsComeLast: the excerpt of a long run can have fewer lines than a whole interleaving.
func TestRandomRunsComeLast(t *testing.T) {
	excerpt := newFailure(check{name: "excerpt", property: propertyDeterminism}, "", errors.New("one line"))
	whole := newFailure(check{name: "whole"}, "", errors.New("two\nlines"))
	if text := report(waitDieWith(noBug), []failure{excerpt, whole}, 2); !strings.HasPrefix(text, `Check "whole"`) {
		t.Error(text)
	}
}

// TestLongFailureIsShortened: a failure without a schedule keeps its start and its end, and names its subtest.
func TestLongFailureIsShortened(t *testing.T) {
	lines := slices.Concat([]string{"first"}, slices.Repeat([]string{"call"}, 50), []string{"last"})
	long := failure{&property.Failure{Check: "long", Text: strings.Join(lines, "\n"), Size: len(lines)}, "TestIt/a_(b)"}
	text := report(waitDieWith(noBug), []failure{{Failure: &property.Failure{Size: 100}}, long}, 9)
	checkFits(t, text)
	for _, want := range []string{"\nfirst\n", "(37 lines omitted", "\nlast\n", shell.Portable("-run", `TestIt$/a_\(b\)$`), "1 more of the 9 checks"} {
		if !strings.Contains(text, want) {
			t.Errorf("want %q in\n%s", want, text)
		}
	}
}

// TestLeakedLockHasASchedule: without waits, only this check has a small case of the leak.
func TestLeakedLockHasASchedule(t *testing.T) {
	f := newFailure(check{}, "", runCheck(t, waitDieWith(keepsOnAbort), "release at the end"))
	if want := "cluster(1): r1(k1) a1 w2(k1)"; f.Schedule != want || !strings.Contains(f.Text, "\n  (does Finish(aborted) release everything?)") {
		t.Errorf("got %+v, want the schedule %s", f.Failure, want)
	}
}

// TestWoundWaitWithNewTimestampsStarves: the retry holds the lock, and a younger request wounds it.
func TestWoundWaitWithNewTimestampsStarves(t *testing.T) {
	p := decorate("2pl-woundwait", func(c *decorated, tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
		tx.FirstTS = tx.TS
		return c.Controller.Access(tx, op)
	})
	mustFail(t, p, "oldest request", `the reason "wounded"`)
	if err := oldestSurvives(With(txnproto.MustProtocol("2pl-woundwait"), "timestamp", "attempt")); !errors.As(err, new(notExercised)) {
		t.Errorf("with declared timestamps for each attempt: %v", err)
	}
}
