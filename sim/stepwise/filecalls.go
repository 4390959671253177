package stepwise

import (
	"slices"
	"strings"

	"interleave/internal/base/userbug"
	"interleave/txnproto"
	"interleave/txnproto/engine/calltrace"
)

// fileCalls explains a protocol in a file by its calls, which have its prints and its fields.
type fileCalls struct {
	log          *calltrace.Log
	calls, steps int // the numbers that attach has seen
}

// CallLog implements calltrace.Host.
func (h *tracedHost) CallLog() *calltrace.Log { return h.r.fileCalls.log }

// attemptName tells the attempts of a transaction apart, by a prime for each retry. A protocol may use such names as its keys.
func (r *execution) attemptName(id txnproto.TxnID) string {
	p, earlier := r.owner[id], 0
	for other := p.first; other < id; other++ {
		if r.owner[other] == p {
			earlier++
		}
	}
	return p.txn.String() + strings.Repeat("'", earlier)
}

// attach gives each new call to the step that it has decided, or else to that of the call before it.
func (f *fileCalls) attach(steps []Step) {
	if len(steps) == 0 {
		return
	}
	at := min(f.steps, len(steps)-1)
	for _, c := range f.log.Calls[f.calls:] {
		from := at
		if c.Repeated && steps[at].State != nil {
			from++
		}
		if i := slices.IndexFunc(steps[from:], func(s Step) bool { return s.attempt == c.Txn && s.Event != StepBegun }); i >= 0 {
			at = from + i
		}
		steps[at].State = append(steps[at].State, calltrace.Explain([]*calltrace.Call{c}, false)...)
	}
	f.calls, f.steps = len(f.log.Calls), len(steps)
}

// explainBug, if deferred, adds the latest calls to a panic with a bug of the protocol, because no steps will show them.
func explainBug(log *calltrace.Log) {
	const shown = 5
	v := recover()
	if v == nil {
		return
	}
	lines := calltrace.Explain(log.Calls[max(0, len(log.Calls)-shown):], false)
	if bug := userbug.Of(v); bug != nil && lines != nil {
		explained := *bug
		explained.Text += strings.Join(append([]string{"\nthe latest calls:"}, lines...), "\n  ")
		v = &explained
	}
	panic(v)
}
