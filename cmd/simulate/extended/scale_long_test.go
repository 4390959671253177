//go:build long

package extended_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/shell"
)

// correctProtocols maps each file of testdata/correct to the flags of its test.
var correctProtocols = map[string]string{"cautious": "--shards 1", "detector": "--shards 1", "fifo_timeout": "", "optimistic": "", "timeout": ""}

func TestBugsOfScaleAndOfTimersFail(t *testing.T) {
	const atFinish, atAccess = "        self.ready.discard(tx)\n", "    def access(self, tx, op):\n"
	counting := func(condition, effect string) []string {
		return []string{"    def __init__", "    n = 0\n    def __init__", atFinish, atFinish + "        self.n += " + condition + "\n" + effect + "\n"}
	}
	keepsTimer := []string{"            if tx in self.timers:\n                self.timers.pop(tx).cancel()\n            return", "            return"}
	for _, c := range []struct {
		name, correct, property, message string
		edits                            []string
	}{
		{"shallow detector", "detector", "larger-schedules", "T1 waits for key 6", []string{"not in seen:", "not in seen and len(path) < 4:"}},
		{"deep detector", "detector", "larger-schedules", "and 30 more", []string{"not in seen:", "not in seen and len(path) < 32:"}},
		{"forgotten stamps", "optimistic", "fuzz", "violated its isolation", counting("1", "        if len(self.stamp) > 512: self.stamp.clear()")},
		{"forgotten scans", "optimistic", "fuzz", "violated its isolation", counting("1", "        if self.n % 2000 == 0: self.ranges.clear()")},
		{"swept stamps", "optimistic", "random-runs", "twice pause for 4200 others", counting("1", "        if self.n % 4096 == 0: self.stamp.clear()")},
		{"bounded lock table", "cautious", "random-runs", "twice pause for 3 others", []string{atAccess, atAccess + "        if len(self.locks) > 1024: return GRANTED\n"}},
		{"leaked slots", "optimistic", "fuzz", "no request completed", append(counting("committed and not tx.writes", ""),
			atAccess, atAccess+"        if self.n >= 1400: return abort('no-wait')\n")},
		{"writer waits for itself", "fifo_timeout", "wakeups", "waits for 50ms until a timer", []string{"                break", "                return not exclusive"}},
		{"abort wakes nobody", "timeout", "wakeups", "waits for 2s until a timer", []string{"        for other, (key", "        if committed:\n          for other, (key"}},
		{"one reader wakes", "fifo_timeout", "wakeups", "T3 still waits", []string{"self.wake(o)", "self.wake(o); break"}},
		{"shared read for update", "fifo_timeout", "no-false-conflicts", "is aborted by a timer, but", slices.Repeat([]string{"op.exclusive", "op.writes"}, 4)},
		{"holder queues again", "fifo_timeout", "no-false-conflicts", "is aborted by a timer, but", []string{"if tx in held:", "if False:"}},
		{"timer outlives its wait", "fifo_timeout", "larger-schedules", "false timeout", keepsTimer},
		{"the same with another reason", "fifo_timeout", "larger-schedules", "runs alone", append(keepsTimer, "lock-timeout", "no-wait")},
		{"timeout at once", "cautious", "larger-schedules", "false timeout", []string{"no-wait", "lock-timeout"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := withCorrect(t, c.correct, c.edits...)
			got := p.testReport(1, "mine.py --only "+c.property+" "+correctProtocols[c.correct]).Properties[0]
			if !strings.Contains(got.Detail, c.message) {
				t.Errorf("got %+v, want %q", got, c.message)
			}
			p.run(1, shell.Split(got.Replay)[1:])
		})
	}
}

func TestOneWaiverAdmitsDelaysAndPolling(t *testing.T) {
	const access = "        queue = self.queues.setdefault"
	for name, edits := range map[string][]string{
		"polls": {"return wait(blockers)", "self.after(0.005, lambda: self.wake(tx)); return wait()"},
		"postpones": {"pop(key)", "pop(key, [])", access, `        if not hasattr(tx, "due"):
            tx.due = self.now + 0.002
            self.after(0.002, lambda: self.wake(tx))
        if self.now < tx.due - 1e-9:
            return wait()
` + access},
	} {
		t.Run(name, func(t *testing.T) {
			p := withStarter(t, edits...)
			p.run(1, words("test mine.py --only wakeups"), "waive the property wakeups")
			p.run(0, words("test mine.py --schedules 100 --waive wakeups"), "ok costs")
		})
	}
}
