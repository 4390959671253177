package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"interleave/course/sessions"
)

// comparison is a script to compare.
type comparison struct{ name, text string }

// compareAll compares scripts and labs, and returns how many have each mark: those of compare,
// r (refused by the simulator) or - (skipped).
func (t *target) compareAll(all []comparison, folders []string) (map[string]int, error) {
	marks := map[string]int{}
	for _, c := range all {
		mark, line, err := t.compareWithReplay(&c)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", c.name, err)
		}
		if mark == "" {
			mark, line = "-", "skipped, as a blocked session is due"
		}
		marks[mark]++
		fmt.Printf("%s  %s: %s\n", mark, c.name, line)
	}
	for _, folder := range folders {
		more, err := t.compareLab(context.Background(), t.source, folder, t.given)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", folder, err)
		}
		for mark, n := range more { // order: sums
			marks[mark] += n
		}
	}
	t.summarize(&tally{
		identical: marks["="], different: marks["n"] + marks["!"], refused: marks["r"], skipped: marks["-"],
		symptoms: map[string]int{"with a named reason": marks["n"], "unexplained": marks["!"]},
	})
	return marks, nil
}

// compareWithReplay repeats an unexplained difference, because on a busy machine the server's lock
// timers can fire out of order. One that does not recur is a difference with that reason.
func (t *target) compareWithReplay(c *comparison) (mark, line string, err error) {
	for attempt := range 1 + replays {
		mark, line, err = t.compare(t.source, t.given, c, t.simulate)
		switch {
		case isRefusal(err):
			return "r", err.Error(), nil
		case mark == "=" && attempt > 0:
			return "n", serverVaries, nil
		case mark != "!":
			return mark, line, err
		}
	}
	return mark, line, nil
}

// compare plays a script on both sides in each of its orders, and prints the orders that differ. It
// returns = where none does, n where the reason is known, and ! otherwise; "" when no order is
// possible, as somebody would have to type while his last statement waits.
func (s *system) compare(source string, given map[string]string, c *comparison, here func(*sessions.Script, []int) (*sessions.Result, error)) (mark, line string, err error) {
	script, err := sessions.Parse(c.name, c.text)
	if err != nil {
		return "", "", err
	}
	orders := script.Orders
	if len(orders) == 0 {
		if orders, err = script.AllOrders(); err != nil {
			return "", "", err
		}
	}
	reason := known(c.text, s.name)
	differs, possible, shown := 0, 0, ""
	for _, order := range orders {
		ours, err := here(script, order)
		if err != nil {
			return "", "", err
		}
		if ours.Impossible || ours.Held {
			continue
		}
		possible++
		theirs, err := s.play(context.Background(), source, given, script, order)
		if err != nil && s.code(err) == s.unknown {
			return "n", fmt.Sprintf("%s does not support a statement: %s", s.name, err), nil
		}
		if err != nil {
			return "", "", fmt.Errorf("interleaving %s: %w", script.OrderText(order), err)
		}
		for i := range theirs.Events {
			if e := &theirs.Events[i]; e.Code == s.unknown && reason == "" {
				reason = fmt.Sprintf("%s does not support this statement: %s", s.name, e.Text)
			}
		}
		if d := beside(ours, theirs); d != "" {
			if differs++; differs <= shownOrders {
				shown += fmt.Sprintf("\n%s, interleaving %s\n%s\n", c.name, script.OrderText(order), d)
			}
		}
	}
	switch {
	case possible == 0:
		return "", "", nil
	case differs == 0 && reason == "":
		return "=", "identical in " + count(possible, "interleaving"), nil
	case differs > 0 && reason != "":
		return "n", fmt.Sprintf("differs in %d of %s: %s", differs, count(possible, "interleaving"), reason), nil
	case differs > 0:
		fmt.Print(shown)
		return "!", fmt.Sprintf("differs in %d of %s", differs, count(possible, "interleaving")), nil
	default:
		return "!", "identical, but declares a difference: " + reason, nil
	}
}

func count(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}

// shownOrders is how many orders of a script are shown that differ.
const shownOrders = 2

// known is the reason that a script gives for a difference, in a line such as
//
//	-- differs on postgres: the reason
func known(text, system string) string {
	for line := range strings.Lines(text) {
		for _, mark := range []string{"--", "#"} {
			if reason, ok := strings.CutPrefix(strings.TrimSpace(line), mark+" differs on "+system+": "); ok {
				return reason
			}
		}
	}
	return ""
}

// beside sets two results side by side, and returns "" where they are the same: who waits, what
// each statement answers, and what is there in the end.
func beside(ours, theirs *sessions.Result) string {
	a, b := lines(ours), lines(theirs)
	if slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b))) {
		return "" // of two whose waits end at one moment, either may be first
	}
	var out strings.Builder
	for i := range max(len(a), len(b)) {
		x, y, mark := "", "", "  "
		if i < len(a) {
			x = a[i]
		}
		if i < len(b) {
			y = b[i]
		}
		if x != y {
			mark = "! "
		}
		fmt.Fprintf(&out, "%s%-60.60s  %s\n", mark, x, y)
	}
	return fmt.Sprintf("  %-60s  %s\n", "simulated", "real") + out.String()
}

// lines are the answers and the tables in the end, in words that both sides share. Rows of tables
// have no order.
func lines(r *sessions.Result) []string {
	var all []string
	for i := range r.Events {
		e := &r.Events[i]
		text := strings.Join(strings.Fields(e.Text), " ")
		if len(text) > 30 {
			text = text[:30]
		}
		what := strings.Join(bracketed(e.Rows), " ")
		switch {
		case e.Waits:
			what = "waits"
		case e.Error != "":
			what = "error " + e.Code
		}
		if e.Late {
			text += " …"
		}
		all = append(all, strings.TrimSpace(e.Session+" "+text+" "+what))
	}
	for _, t := range r.Final {
		rows := bracketed(t.Rows)
		slices.Sort(rows)
		all = append(all, t.Name+": "+strings.Join(rows, " "))
	}
	return all
}

func bracketed(rows [][]string) []string {
	var all []string
	for _, row := range rows {
		all = append(all, "("+strings.Join(row, ", ")+")")
	}
	return all
}
