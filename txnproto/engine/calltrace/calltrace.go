// Package calltrace records what a protocol in a file does in each call, for its author: the answer, the line that gave it,
// the prints and the controller's own fields.
//
//	host of a schedule ── CallLog() ──► controller in package external ── Add ──► Log
//
// A simulation has no Log, and pays nothing for it.
package calltrace

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
)

// Host is implemented by a txnproto.Host that can record the calls of its controller.
type Host interface {
	// CallLog returns nil if the calls are not recorded.
	CallLog() *Log
}

// MaxCalls limits a Log, because a timer can repeat for as long as a transaction waits. maxBytes limits its prints and states.
const MaxCalls, maxBytes = 500, 2 << 20

// Omitted is the note on a Log that is full.
const Omitted = "The later calls are not shown, because there are too many, or they print too much."

// Log has the calls of all controllers of one run.
type Log struct {
	Names txnproto.Names
	Calls []*Call // in order
	// OnCall, unless nil, is told of each call when that has returned or failed.
	OnCall func(*Call)

	bytes int
}

// IsFull reports whether later calls are missing.
func (l *Log) IsFull() bool { return len(l.Calls) >= MaxCalls || l.bytes >= maxBytes }

// Add appends a call.
func (l *Log) Add(c *Call) {
	l.Calls = append(l.Calls, c)
	for _, text := range slices.Concat(c.Prints, c.State) {
		l.bytes += len(text)
	}
	if l.OnCall != nil {
		l.OnCall(c)
	}
}

// Call is one call of a method. Its keys and transactions have the names of the Log.
type Call struct {
	Shard     txnproto.ShardID
	Method    string         // as in the libraries, or "new" for the constructor
	Txn       txnproto.TxnID // 0 if it concerns none
	TxnName   string
	Timestamp txnproto.Timestamp // of that attempt
	Argument  string             // what follows the transaction, such as "update x"
	Repeated  bool               // The same request has waited before.

	// Answer and Blockers are set if the method has an answer.
	Answer   *txnproto.Answer
	Blockers []string
	Failed   bool     // It has raised an exception, hung or given an invalid answer.
	Effects  []string // such as "kills T2"
	Killed   []string // the names of its victims

	Prints []string
	// State is the controller after the call, usually with a line for each field.
	State []string
	// File and Line are the place of the answer or the failure, if the library knows it.
	File string
	Line int
	// Executed has the lines of the protocol's main file that the call has run.
	Executed []int

	// Wrong says why this is the first wrong decision of the run, or is "".
	Wrong string
}

// Request returns the method with its arguments: access(T2, update x).
func (c *Call) Request() string {
	if c.TxnName != "" && c.Argument != "" {
		return fmt.Sprintf("%s(%s, %s)", c.Method, c.TxnName, c.Argument)
	}
	return fmt.Sprintf("%s(%s%s)", c.Method, c.TxnName, c.Argument)
}

// Outcome returns the answer in a few words, or "" if the method has none.
func (c *Call) Outcome() string {
	switch {
	case c.Failed:
		return "fails"
	case c.Answer == nil:
		return ""
	case c.Answer.IsGranted():
		return "granted"
	case c.Answer.IsWaiting() && c.Blockers == nil:
		return "waits"
	case c.Answer.IsWaiting():
		return "waits for " + strings.Join(c.Blockers, ", ")
	default:
		reason, _ := c.Answer.Aborted()
		return fmt.Sprintf("aborted (%v)", reason)
	}
}

// String returns the call with its outcome, its place and its effects.
func (c *Call) String() string {
	text := c.Request()
	if c.Repeated {
		text += " again"
	}
	if outcome := c.Outcome(); outcome != "" {
		text += " → " + outcome
	}
	if c.Line > 0 {
		text += fmt.Sprintf(", at %s:%d", c.File, c.Line)
	}
	return strings.Join(append([]string{text}, c.Effects...), "; ")
}

// IsSilent reports whether a call is a constructor that has shown nothing but its initial state.
func (c *Call) IsSilent() bool {
	return c.Method == "new" && !c.Failed && c.Prints == nil && c.Effects == nil
}

// Explain returns the lines of simulate schedule --explain. If namesShards is set, each call begins with its shard.
func Explain(calls []*Call, namesShards bool) (lines []string) {
	for _, c := range calls {
		if c.IsSilent() {
			continue
		}
		heading := c.String()
		if namesShards {
			heading = fmt.Sprint(c.Shard, " ", heading)
		}
		lines = append(lines, heading)
		if c.Wrong != "" {
			lines = append(lines, "^^ wrong: "+c.Wrong)
		}
		for _, text := range c.Prints {
			lines = append(lines, "  prints: "+text)
		}
		for _, text := range c.State {
			lines = append(lines, "  "+text)
		}
	}
	return lines
}
