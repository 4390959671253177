package schedule

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/lazyregexp"
)

const oneAtATime = "want one schedule at a time"

// paragraphBreak matches a text up to the end of its last line that is blank, a comment or a rule.
var paragraphBreak = lazyregexp.New(`^(?s:.*)\n[ \t\r]*(?:(?:#|--|//).*)?\n`)

// parseSingle is like parseTitled, but its error says if the text is a sheet of several schedules.
func parseSingle(text string) (parseResult, error) {
	source, err := parseTitled(text)
	e, failed := err.(*SyntaxError)
	if !failed || len(text) > maxExerciseText || e.problem == recoveryLog || strings.Contains(e.Msg, oneAtATime) {
		return source, err
	}
	line := startOfLine(text, e.at.from)
	for _, second := range []int{len(paragraphBreak().FindString(text[:line])), line} {
		if second == 0 || !isWholeSchedule(text[:second]) || !startsWithSchedule(text[second:], line-second) {
			continue
		}
		msg := fmt.Sprintf("the input seems to hold several schedules, with the second from line %d: %s", 1+strings.Count(text[:second], "\n"), oneAtATime)
		inHeading := slices.ContainsFunc(titles(text[line:]), func(title span) bool { return line+title.from <= e.at.from && e.at.from < line+title.to })
		if !inHeading { // The error may also be a slip within one schedule.
			msg = e.Msg + "; " + msg
		}
		return source, errorAt(text, e.at.from, e.at.to, "%s", msg)
	}
	return source, err
}

func startOfLine(text string, at int) int {
	return strings.LastIndexByte(text[:min(at, len(text))], '\n') + 1
}

// isWholeSchedule reports whether a text is an exercise, or a schedule in which several transactions access items.
func isWholeSchedule(text string) bool {
	source, err := parseTitled(text)
	if err != nil || source.exercise != nil {
		return err == nil
	}
	accesses := slices.DeleteFunc(source.schedule.Ops, func(op Op) bool { return op.Item == "" })
	return slices.ContainsFunc(accesses, func(op Op) bool { return op.Txn != accesses[0].Txn })
}

// startsWithSchedule reports whether a text has a whole schedule that extends beyond an offset. Others may follow it.
func startsWithSchedule(text string, beyond int) bool {
	_, err := parseTitled(text)
	if e, failed := err.(*SyntaxError); failed {
		text = text[:startOfLine(text, e.at.from)]
	}
	return len(text) > beyond && isWholeSchedule(text)
}
