package timeline

import (
	"fmt"
	"strings"
	"time"

	"interleave/internal/base/units"
	"interleave/reports/render/label"
	"interleave/txnproto"
)

// This file has the display names of attempts and waits, for both pictures and text.

// plain formats a round duration without trailing zeros.
func plain(d time.Duration) string {
	text, unit, _ := strings.Cut(units.Time(int64(d)), " ")
	if strings.Contains(text, ".") {
		text = strings.TrimRight(strings.TrimRight(text, "0"), ".")
	}
	return strings.TrimSpace(text + " " + unit)
}

// String names the attempt as the report does.
func (w Who) String() string {
	if w.Request == 0 {
		return w.Txn.String()
	}
	s := fmt.Sprintf("client %d, request %d", w.Client, w.Request)
	if w.Number > 1 {
		s += fmt.Sprintf(", attempt %d", w.Number)
	}
	return s
}

// String says how the attempt ended, and how long it lasted.
func (a *Attempt) String() string {
	s := a.Who.String()
	lasted := short(a.End.Sub(a.Begin))
	switch a.Ending {
	case Committed:
		return s + ": committed after " + lasted
	case RolledBack:
		return s + ": rolled back by the application after " + lasted
	case Unfinished:
		return s + ": still active after " + lasted
	case Aborted:
		s += ": aborted after " + lasted + ", " + label.Reason(a.Reason)
		if a.KeyKnown {
			s += fmt.Sprintf(" on key %d", a.Key)
		}
		return s
	default:
		panic("timeline: unknown ending")
	}
}

// String gives the duration of the wait, the blocker and the key.
func (w *Wait) String() string { return "waited " + w.describe(numbered(w.Key)) }

// numbered returns the display name of a key that the workload does not name.
func numbered(k txnproto.Key) string { return fmt.Sprintf("key %d", k) }

// describe gives the duration of the wait, the blocker and the key.
func (w *Wait) describe(key string) string {
	s := short(w.Lasted())
	switch n := len(w.For); {
	case n == 0:
		return s + " for " + w.awaited()
	case w.For[0].Request == 0:
		s += " for " + w.For[0].Txn.String()
	default:
		s += fmt.Sprintf(" for client %d", w.For[0].Client)
	}
	if n := len(w.For) - 1; n > 0 {
		s += fmt.Sprintf(" and %d more", n)
	}
	return s + " on " + key
}

// awaited says what a wait without known blockers was for.
func (w *Wait) awaited() string {
	if w.Epoch {
		return "the end of the epoch"
	}
	return "other transactions"
}

// client names the attempt's client or, if that is unknown, its transaction.
func (w Who) client() string {
	if w.Request == 0 {
		return w.Txn.String()
	}
	return fmt.Sprintf("client %d", w.Client)
}

// noBreak is a no-break space, which keeps a number and its unit on one line.
const noBreak = "\u00a0"

// short formats a duration with two significant digits.
func short(d time.Duration) string {
	digit := time.Duration(1)
	for d >= 100*digit {
		digit *= 10
	}
	text, unit, _ := strings.Cut(units.Time(int64(d.Round(digit))), " ")
	if whole, part, ok := strings.Cut(text, "."); ok && len(whole) > 1 {
		text = whole
	} else if ok {
		text = whole + "." + part[:1]
	}
	return strings.TrimSuffix(text+noBreak+unit, noBreak)
}
