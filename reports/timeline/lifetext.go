package timeline

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/tally"
	"interleave/reports/render/label"
	"interleave/txnproto"
)

const (
	screenWidth = 80
	screenLines = 24
)

// Text traces the request through its attempts, abridged to one screen unless all is set. Title
// names the protocol and settings. REQUIRES: the request began.
func (l *Life) Text(title string, all bool) string { return l.text(layout.Styler{}, title, all) }

// WriteText writes Text to w.
func (l *Life) WriteText(w io.Writer, title string, all bool) error {
	_, err := io.WriteString(w, l.text(layout.StylerFor(w), title, all))
	return err
}

func (l *Life) text(s layout.Styler, title string, all bool) string {
	var b strings.Builder
	write := func(lines []string) { b.WriteString(strings.Join(lines, "\n") + "\n") }
	first := l.Own[0]
	write(fill("", "  ", fmt.Sprintf("request %d of client %d, %s", l.Request, first.Client, title)))
	for _, line := range l.summary(s) {
		write(fill("", "  ", line))
	}
	b.WriteString("\n   start   # events of each attempt\n")
	told := make([][]string, len(l.Own))
	lines := 0
	for i, a := range l.Own {
		told[i] = l.describeAttempt(s, a, all)
		lines += len(told[i])
	}
	room := screenLines - strings.Count(b.String(), "\n") - 1 // leave one line for the shell prompt
	from, to := 0, 0                                          // the range of omitted attempts
	if lines > room && len(told) > 2 && !all {
		from, to = omittedRange(told, room-len(omitted(l.Own[1:len(told)-1])))
	}
	for i, t := range told {
		switch {
		case i < from || i >= to:
			write(t)
		case i == from:
			write(omitted(l.Own[from:to]))
		}
	}
	return b.String()
}

// omittedRange chooses the range of attempts to omit so that the others fit in room lines. It always keeps
// the first and the last.
func omittedRange(told [][]string, room int) (from, to int) {
	from, to = 1, len(told)-1
	room -= len(told[0]) + len(told[to])
	for from < to {
		next := told[to-1]
		front := from <= len(told)-to
		if front {
			next = told[from]
		}
		if room -= len(next); room < 0 {
			break
		}
		if front {
			from++
		} else {
			to--
		}
	}
	return from, to
}

// omitted summarizes the omitted attempts by abort reason.
func omitted(attempts []*Attempt) []string {
	var counts tally.Aborts
	for _, a := range attempts {
		counts.Add(a.Reason, 1)
	}
	var parts []string
	for _, c := range counts {
		parts = append(parts, fmt.Sprintf("%s"+noBreak+"×%d", label.Reason(c.Reason), c.N))
	}
	indent := strings.Repeat(" ", hang)
	return fill(indent, indent+"  ", fmt.Sprintf("… %d more (see --details): %s", len(attempts), strings.Join(parts, ", ")))
}

// Summary says how the request ended and where its time went, as Text does. REQUIRES: the request began.
func (l *Life) Summary() []string { return l.summary(layout.Styler{}) }

// Events describes the waits and the outcome of one of the request's attempts, as Text does.
func (l *Life) Events(a *Attempt) []string { return l.events(layout.Styler{}, a, true) }

// summary says how the request ended and where its time went.
func (l *Life) summary(s layout.Styler) []string {
	last := l.Own[len(l.Own)-1]
	text := s.Good("committed")
	switch {
	case l.Abandoned():
		text = fmt.Sprintf("%s (age %s)", s.Bad("abandoned at its deadline"), short(l.abandonedAt))
	case last.Ending == RolledBack:
		text = "rolled back by the application"
	case last.Ending == Unfinished, last.Ending == Aborted && !l.over:
		text = "unfinished"
	case last.Ending == Aborted:
		text = s.Bad("given up")
	}
	total := l.Queued() + l.lasted()
	lasted := short(total)
	if l.Queued() > 0 {
		lasted += ", of which it waited " + short(l.Queued()) + " for admission"
	}
	if len(l.Own) == 1 {
		return []string{fmt.Sprintf("%s after 1 attempt (%v) in %s", text, last.Txn, lasted)}
	}
	var waited, lost time.Duration
	paused := l.lasted()
	for _, a := range l.Own {
		w := a.waited()
		waited += w
		paused -= a.End.Sub(a.Begin)
		if a.Lost() {
			lost += a.End.Sub(a.Begin) - w
		}
	}
	share := func(d time.Duration) string {
		return fmt.Sprintf("%.0f%%", 100*float64(d)/float64(max(total, 1)))
	}
	return []string{
		fmt.Sprintf("%s after %d attempts (the last is %v) in %s", text, len(l.Own), last.Txn, lasted),
		fmt.Sprintf("time: backoff %s, blocked %s, wasted work %s", share(paused), share(waited), share(lost)),
	}
}

// waited returns the time for which the attempt was blocked. Overlapping waits at several shards count
// once.
func (a *Attempt) waited() time.Duration {
	sum, until := time.Duration(0), a.Begin
	for i := range a.Waits {
		w := &a.Waits[i]
		sum += max(w.End.Sub(max(w.Begin, until)), 0)
		until = max(until, w.End)
	}
	return sum
}

// hang is the hanging indent of an attempt's lines: the width of the columns for its start time and number.
const hang = 13

// describeAttempt returns the lines that describe one attempt: its waits and its outcome.
func (l *Life) describeAttempt(s layout.Styler, a *Attempt, all bool) []string {
	lead := fmt.Sprintf("%8s %3d ", strings.ReplaceAll(units.Time(int64(a.Begin)), " ", noBreak), a.Number)
	var lines []string
	for _, p := range l.events(s, a, all) {
		lines = append(lines, fill(lead, strings.Repeat(" ", hang), p)...)
		lead = strings.Repeat(" ", hang)
	}
	return lines
}

func (l *Life) events(s layout.Styler, a *Attempt, all bool) []string {
	var parts []string
	least, more, rest := a.minShownWait(all), 0, time.Duration(0)
	for i := range a.Waits {
		w := &a.Waits[i]
		switch {
		case w.Refused:
		case w.Lasted() >= least:
			parts = append(parts, s.Wait("waited")+" "+l.wait(a, w))
		default:
			more++
			rest += w.Lasted()
		}
	}
	if rest > a.End.Sub(a.Begin)/10 {
		parts = append(parts, fmt.Sprintf("%s %s in shorter waits (%d)", s.Wait("waited"), short(rest), more))
	}
	lasted := short(a.End.Sub(a.Begin))
	switch a.Ending {
	case Committed:
		parts = append(parts, s.Good("committed")+" after "+lasted)
	case RolledBack:
		parts = append(parts, "rolled back by the application after "+lasted)
	case Unfinished:
		parts = append(parts, "still active after "+lasted)
	case Aborted:
		parts = append(parts, s.Bad("aborted")+" after "+lasted+": "+l.cause(a))
	default:
		panic("timeline: unknown ending")
	}
	return parts
}

// minShownWait returns the minimum duration of a wait that is shown: 5% of the attempt. Unless all is
// set, only the three longest waits are shown.
func (a *Attempt) minShownWait(all bool) time.Duration {
	const few = 3
	least := a.End.Sub(a.Begin) / 20
	if len(a.Waits) <= few || all {
		return least
	}
	lengths := make([]time.Duration, len(a.Waits))
	for i := range a.Waits {
		lengths[i] = a.Waits[i].Lasted()
	}
	slices.Sort(lengths)
	return max(least, lengths[len(lengths)-few])
}

// wait describes a wait of the attempt a, and the operation of the blocking attempt that caused it.
func (l *Life) wait(a *Attempt, w *Wait) string {
	text := w.describe(l.key(w.Key))
	if len(w.For) == 0 {
		return text
	}
	o := l.attempt(w.For[0].Txn)
	if o == nil {
		return text
	}
	if s := o.access(w.Key, w.Begin); s != nil {
		text += " (" + s.accessKind() + " " + short(w.Begin.Sub(s.Reached)) + " earlier)"
	}
	for i := range o.Waits {
		x := &o.Waits[i]
		if both := min(w.End, x.End).Sub(max(w.Begin, x.Begin)); both > w.Lasted()/2 && len(x.For) > 0 && x.For[0].Txn != a.Txn {
			return text + ", itself blocked by " + x.For[0].client()
		}
	}
	return text
}

// accessKind says whether the step locked, wrote or read its key.
func (s *Step) accessKind() string {
	switch {
	case s.Op == txnproto.LockExclusive, s.Op == txnproto.LockShared:
		return "locked"
	case s.writes():
		return "written"
	default:
		return "read"
	}
}

// fill wraps a text to the width of the screen. It never breaks a line within "client 3" or "key 7".
func fill(lead, indent, text string) []string {
	text = strings.NewReplacer("client ", "client"+noBreak, "key ", "key"+noBreak).Replace(text)
	lines := layout.Fill(lead, indent, strings.Split(text, " "), screenWidth)
	for i := range lines {
		lines[i] = strings.ReplaceAll(lines[i], noBreak, " ")
	}
	return lines
}
