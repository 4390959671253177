package schedule

import (
	"errors"

	"interleave/internal/base/lazyregexp"
)

const (
	logOpen  = `[<⟨〈\[(] *`
	logClose = ` *[>⟩〉\])]`
	logTxn   = `T_?\{?[0-9₀-₉A-Z]*\}?`
	logEvent = `(?:start|begin|commit|abort|end)(?:[_ ]transaction)?`
	logValue = `(?:-?[0-9][0-9.]*|'[^'\n]*'|"[^"\n]*")`
)

// logRecord matches a record of a recovery log, in the notation of a textbook.
var logRecord = lazyregexp.New(`(?i)` +
	// <START T1> and [start_transaction, T1]
	logOpen + logEvent + `[ ,]+` + logTxn + logClose +
	// <T1 start> and <T1, commit>, in angle brackets. Other brackets also enclose the steps of schedules.
	`|[<⟨〈] *` + logTxn + `[ ,]+` + logEvent + ` *[>⟩〉]` +
	// <T1, A, 4, 6> and <T1, A, 4>
	`|\B` + logOpen + logTxn + ` *, *[\w.]+(?: *, *` + logValue + `){1,2}` + logClose +
	// T1, A, 4, 6 and WRITE T1 A 4 6, on a line of their own
	`|(?m:^ *(?:(?:w|write|update)[ \t,]+)?T[0-9]+[ \t,]+[A-Za-z]\w*(?:[ \t,]+-?[0-9]+){2}[ \t\r;]*$)` +
	// T1, A, 4 likewise. With the letter R or W, it is more probably a misspelled operation.
	`|(?m:^ *T[0-9]+[ \t,]+[A-QS-VX-Z][ \t,]+-?[0-9]+[ \t\r;]*$)` +
	// <T1, A, old, new>
	`|[<⟨〈] *` + logTxn + `(?: *, *[\w.]+){3} *[>⟩〉]` +
	// [write_item, T1, A, 4, 6], W(T1, A, 4, 6) and U(T1, O1, B1, A1)
	`|(?:` + logOpen + `(?:w|write|write_item|update) *, *|\b(?:[wu]|write|update) ?\( *)` + logTxn + `(?: *, *[\w.-]+){3}` + logClose +
	// Checkpoints, and the records of ARIES.
	`|(?:^|[\s<⟨〈\[|,;])(?:ckpt|ck ?\(|(?:begin|start|end)[-_ ]?(?:checkpoint|chkpt)|checkpoint *(?:[>⟩〉\](;{]|(?m:\r?$))|(?:prev|page|last)?_?lsn\b|clr\b)` +
	`|\bupdate:? +T[0-9]+ +writes\b|\bT[0-9]+:? +(?:updates?|writes) +(?:page +)?P[0-9]+`)

// refuseLog returns the error for a text that is no schedule because it is a recovery log, or nil.
func refuseLog(text string) *SyntaxError {
	plain := withoutMarkup(text)
	m := logRecord().FindStringIndex(plain.code())
	if m == nil {
		return nil
	}
	for m[0] < m[1] && plain.text[m[0]] <= ' ' {
		m[0]++
	}
	return plain.locate(text, span{m[0], m[1]},
		"this looks like a recovery log, and recovery logs are not supported: want a schedule such as r1(x) w2(x) c1 c2").as(recoveryLog)
}

// IsRecoveryLog reports whether an error of [ParseExercise] says that the text is a recovery log.
func IsRecoveryLog(err error) bool {
	e, ok := errors.AsType[*SyntaxError](err)
	return ok && e.problem == recoveryLog
}
