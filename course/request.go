package course

import (
	"cmp"

	"interleave/course/exercise"
	"interleave/course/repcrec"
	"interleave/course/sessions"
	"interleave/internal/base/exit"
	"interleave/sim/stepwise"
	"interleave/sim/stepwise/textbook"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// A Request is a text with the options of simulate schedule. Errors and notes name each option by its flag.
type Request struct {
	// File is the name of Text in messages.
	File, Text string
	Selection
	Rules Rules
	// StartTime is the date and time at which SQL sessions start, or empty for the default.
	StartTime string
	// Classify classifies the input without running it.
	Classify bool
	Explain  bool
	Retry    bool
	// AllOrders runs every interleaving of SQL sessions, even if the script specifies some.
	AllOrders bool
	// JSON asks for everything that the JSON form has, such as the state after each step.
	JSON     bool
	Diagrams Diagrams
	// Starves, if it is set, repeats a conflict under a protocol that has aborted an older transaction, because one abort
	// does not show starvation. The caller supplies it, so that the web page need not load the conformance suite.
	Starves func(p *txnproto.Protocol, params map[string]string) bool
}

// Diagrams has the destination of each diagram that the caller will draw. Solve only refuses those that the input
// does not have.
type Diagrams struct {
	Directory                   string // for all diagrams
	Precedence, Timeline, Waits string
}

// An Answer is the result of a Request. Only the fields for the input's kind are set, except that a text that is both
// a RepCRec test and a schedule has both results if the request is for JSON.
type Answer struct {
	Request *Request
	Notes   []Note
	// Failed is set if a run has stalled, or has broken a guarantee of its protocol.
	Failed bool

	// Classification is that of a schedule as it is written. A protocol such as to is in both Textbook and Simulated.
	Classification *schedule.Classification
	Textbook       []*textbook.Result
	Simulated      []*stepwise.Result
	// CommitBit is the member of Textbook that has no simulated counterpart, if it is selected.
	CommitBit *textbook.Result

	Exercise *exercise.Answer

	Script *sessions.Script
	// Interleavings has the results of Script, grouped by protocol.
	Interleavings [][]*sessions.Result

	Tests []*repcrec.Result
}

// A Note tells the user how the input was read, or which protocols were omitted.
type Note struct {
	Text string
	// Detail has further lines, such as a list of unsupported statements.
	Detail string
	// Long is set if Text quotes an error, and so needs wrapping.
	Long bool
}

func (a *Answer) note(text string) { a.Notes = append(a.Notes, Note{Text: text}) }

// Check rejects the options that conflict whatever the text is. A caller can use it before it reads the text.
func (r *Request) Check() error {
	runOnly := firstUsed(option{"protocol", r.Named()}, option{"retry", r.Retry}, option{"param", len(r.Params) > 0})
	switch runOnly = cmp.Or(runOnly, r.runDetail()); {
	case r.Classify && runOnly != "":
		return exit.Badf("classify: cannot be combined with --%s", runOnly)
	case r.Diagrams.Waits != "" && r.Several():
		return exit.Badf("waits: requires --protocol with exactly one protocol")
	case r.Diagrams.Precedence != "" && r.Several():
		return exit.Badf("precedence: want at most one protocol; use --svg DIR for several")
	case r.Diagrams.Timeline != "" && r.Several():
		return exit.Badf("timeline: want at most one protocol; use --svg DIR for several")
	default:
		return nil
	}
}

// Solve reads the text of a request that has passed Check, and runs it under the selected protocols. If there is an
// error, only the notes of the answer are valid.
func Solve(r *Request) (*Answer, error) {
	a := &Answer{Request: r}
	hints := Hints{Rules: r.Rules, NeedsTextbook: r.notForRepCRec() != ""}
	if r.Named() {
		hints.Protocols = r.listed()
	}
	reading := Detect(r.Text, hints)
	if reading.Kind == RepCRec {
		return a, a.solveRepCRec(reading.Ambiguous)
	}
	if reading.Ambiguous {
		a.note("read as a textbook schedule; for RepCRec's sites and initial values, use --rules repcrec with --protocol 2pl or ssi")
	}
	if reading.Kind == Sessions {
		return a, a.solveSessions()
	}
	return a, a.solveTextbook()
}

// An option is the name of a flag, and whether its value differs from the default.
type option struct {
	name string
	used bool
}

// firstUsed returns the name of the first option that is used, or "".
func firstUsed(options ...option) string {
	for _, o := range options {
		if o.used {
			return o.name
		}
	}
	return ""
}

// runDetail returns the name of a used option that shows the details of a run, or "".
func (r *Request) runDetail() string {
	return firstUsed(option{"explain", r.Explain}, option{"waits", r.Diagrams.Waits != ""})
}

// firstDiagram returns the name of a used option that requests a diagram, or "".
func (r *Request) firstDiagram() string {
	d := r.Diagrams
	return firstUsed(option{"svg", d.Directory != ""}, option{"precedence", d.Precedence != ""}, option{"timeline", d.Timeline != ""}, option{"waits", d.Waits != ""})
}

// notForRepCRec returns the name of a used option that RepCRec tests do not support, or "".
func (r *Request) notForRepCRec() string {
	return cmp.Or(firstUsed(
		option{"classify", r.Classify}, option{"param", len(r.Params) > 0}, option{"retry", r.Retry},
		option{"all-orders", r.AllOrders}, option{"start-time", r.StartTime != ""},
	), r.firstDiagram())
}

func (r *Request) options(params map[string]string) Options {
	return Options{Params: params, Retry: r.Retry, Explain: r.Explain, State: r.JSON}
}
