package webschedule

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/reports/render/prose"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// ending is what happened to the transactions of a run.
type ending struct {
	txns              int
	committed, waited []string
	aborted, causes   []string // without repetitions
	rolledBack        []string // by themselves
	unrecoverable     []string // committed, although a cascading rollback has reached them
	active            []string // at the end
	missedWrite       []string // with a read that does not return the last write
	private           bool     // a write is private while another transaction accesses its item
	stuck             bool     // a deadlock remains
	// fails is set for SQL, where an error need not abort a transaction.
	fails bool
}

func endingOf(steps []trace.Step, stuck bool) ending {
	var txns []string
	e := ending{stuck: stuck}
	for i := range steps {
		s := &steps[i]
		name := s.Txn.String()
		txns = appendNew(txns, name)
		switch {
		case s.Decision == trace.RolledBack:
			e.rolledBack = appendNew(e.rolledBack, name)
		case s.Decision == trace.Unrecoverable:
			e.unrecoverable = appendNew(e.unrecoverable, name)
		case s.Decision == trace.Committed, s.Finishes:
			e.committed = appendNew(e.committed, name)
		case s.Decision == trace.Blocked && !s.Reason.OnlyWounds():
			e.waited = appendNew(e.waited, name)
		case s.Decision == trace.Aborted:
			e.addAbort(name, abortCause(s))
		case s.Reason.Unseen != nil:
			e.missedWrite = appendNew(e.missedWrite, name)
		case s.Reason.Kind == trace.PrivateCopy:
			e.private = true
		}
	}
	e.txns = len(txns)
	e.active = slices.DeleteFunc(txns, func(name string) bool {
		return slices.Contains(slices.Concat(e.committed, e.aborted, e.rolledBack), name)
	})
	return e
}

func (e *ending) addAbort(txn, cause string) {
	e.aborted, e.causes = appendNew(e.aborted, txn), appendNew(e.causes, cause)
}

// abortCause names the reason for an abort in a few words.
func abortCause(s *trace.Step) string {
	switch kind := s.Reason.Kind; {
	case kind.Is(txnproto.TSOrder) && (s.Op.Action == trace.Read || s.Op.Action == trace.Scan):
		return "read too late"
	case kind.Is(txnproto.TSOrder):
		return "write too late"
	default:
		return cmp.Or(abortCauses[string(kind)], strings.ReplaceAll(string(kind), "-", " "))
	}
}

// abortCauses rewords the abort reasons whose names do not explain themselves.
var abortCauses = map[string]string{
	"abandoned":      "transaction record expired",
	"cascade":        "cascading rollback",
	"empty-range":    "no valid commit timestamp",
	"no-wait":        "lock conflict",
	"pending":        "conflict with a committing transaction",
	"raw":            "read-write conflict",
	"raw-and-war":    "read-write conflicts in both directions",
	"reconnaissance": "mispredicted read/write set",
	"reserved":       "row reserved at a higher priority",
	"ssi-pivot":      "dangerous structure",
	"uncertainty":    "read in the uncertainty interval",
	"wait-die":       "lock conflict with an older transaction",
	"waw":            "write conflict",
	"wounded":        "wounded by an older transaction",
}

// headline names the most important event, such as "T2 aborts in a deadlock".
func (e ending) headline() string {
	allCommit, verb := len(e.committed) == e.txns, "abort"
	if e.fails {
		verb = "fail"
	}
	switch {
	case e.stuck:
		return "A deadlock remains"
	case e.unrecoverable != nil:
		return clause(e.unrecoverable, "commit") + " too early to be rolled back"
	case e.aborted != nil && allCommit:
		return clause(e.aborted, verb) + ", then " + e.commits()
	case len(e.causes) == 1 && e.causes[0] == "deadlock":
		return clause(e.aborted, verb) + " in a deadlock"
	case len(e.causes) == 1:
		return clause(e.aborted, verb) + ": " + e.causes[0]
	case e.aborted != nil:
		return clause(e.aborted, verb)
	case e.waited != nil && allCommit:
		return clause(e.waited, "wait") + ", " + e.commits()
	case e.waited != nil && e.rolledBack != nil:
		return clause(e.waited, "wait") + ", " + clause(e.rolledBack, "roll") + " back"
	case e.waited != nil:
		return clause(e.waited, "wait")
	case e.private:
		return "Writes stay private, and nothing waits"
	case e.missedWrite != nil:
		return clause(e.missedWrite, "read") + " another version, and nothing waits"
	case e.rolledBack != nil:
		return clause(e.rolledBack, "roll") + " back, and nothing waits"
	default:
		return "Nothing waits or " + verb + "s"
	}
}

// commits says who commits, in lower case.
func (e ending) commits() string {
	switch n := len(e.committed); {
	case n == 0:
		return "no transaction commits"
	case n == e.txns && n == 2:
		return "both commit"
	case n == e.txns && n > 2:
		return "all commit"
	default:
		return clause(e.committed, "commit")
	}
}

// needsImplicitCommits reports whether the steps end before the run that was checked, as those of a textbook's rules do.
func (e ending) needsImplicitCommits() bool { return len(e.active) > 0 && !e.stuck }

// summary says who commits, and which values remain.
func (e ending) summary(values string) string {
	text := prose.Capitalized(e.commits())
	if e.needsImplicitCommits() {
		text = clause(e.active, "remain") + " active. The check adds implicit commits"
	}
	if values != "" {
		text += ", leaving " + values
	}
	return text + ". "
}

// clause makes a regular verb agree with its subjects: "T1 waits", "T1 and T2 wait" or "5 transactions wait".
func clause(subjects []string, verb string) string {
	const maxNamed = 3
	switch n := len(subjects); {
	case n == 1:
		return subjects[0] + " " + verb + "s"
	case n > maxNamed:
		return fmt.Sprintf("%d transactions %s", n, verb)
	default:
		inOrder := func(a, b string) int { return schedule.CompareItems(schedule.Item(a), schedule.Item(b)) }
		return prose.JoinAnd(slices.SortedFunc(slices.Values(subjects), inOrder)) + " " + verb
	}
}

// isolation is the history checker's verdict on a run.
type isolation struct {
	serializable bool
	anomalies    []string
	kept         bool // the run has the isolation level that its protocol promises
	// unrecoverable is set if the test of conflict serializability passes only because it ignores aborted writes.
	unrecoverable bool
	// contrast says how the run relates to the schedule as written, if that has an anomaly.
	contrast string
}

func (i isolation) phrase() Phrase {
	switch {
	case i.serializable:
		return Phrase{"serializable", Good}
	case i.anomalies == nil:
		return Phrase{"not serializable", Bad}
	default:
		return Phrase{strings.Join(i.anomalies, ", "), Bad}
	}
}

// conclude sets the verdict and the outcome of a run whose history has been checked. An anomaly takes the headline,
// because commits alone would look like a success.
func (r *Run) conclude(protocol string, e ending, values string, i isolation) {
	r.outcome = Outcome{Headline: e.headline(), Values: values, Isolation: i.phrase()}
	v := Verdict{Caption: "Under " + protocolName(protocol), Headline: Phrase{Text: e.headline()}}
	summary, subject := e.summary(values), "This run is "
	if e.needsImplicitCommits() {
		subject = "The run is then "
	}
	if i.serializable {
		v.Detail = []Phrase{{Text: summary + i.contrast + subject}, i.phrase(), {Text: "."}}
	} else {
		lacks := "Not serializable: "
		if i.unrecoverable {
			lacks = "Not recoverable: "
		}
		v.Headline = Phrase{strings.TrimSuffix(lacks+strings.Join(i.anomalies, ", "), ": "), Bad}
		v.Detail = []Phrase{{Text: summary}, i.permission()}
		r.markAnomaly(i)
	}
	if e.stuck {
		v.Headline.Tone = Bad
	}
	r.Verdicts = append(r.Verdicts, v)
}

// markAnomaly takes the colour of success from the commits of a run that is not serializable, and says so at the last.
func (r *Run) markAnomaly(i isolation) {
	var last *Step
	for at := range r.Steps {
		if s := &r.Steps[at]; s.Tone == Good {
			s.Tone, last = Neutral, s
		}
	}
	if last != nil {
		last.Lead = prose.Capitalized(i.phrase().Text)
		last.Sentence += " The committed transactions are not serializable."
	}
}

// permission says whether the protocol allows the anomalies.
func (i isolation) permission() Phrase {
	if i.kept {
		return Phrase{Text: "This isolation level allows that."}
	}
	return Phrase{"The isolation check has failed: the protocol must prevent that.", Bad}
}

func newVerdict(caption, headline string, tone Tone, detail string) Verdict {
	return Verdict{Caption: caption, Headline: Phrase{headline, tone}, Detail: []Phrase{{Text: detail}}}
}

// sentence makes a sentence of a clause. It keeps the case of an operation such as r1(x) at its start.
func sentence(clause string) string {
	if word, _, _ := strings.Cut(clause, " "); word != "" && strings.Trim(word, "abcdefghijklmnopqrstuvwxyz") == "" && len(word) > 1 {
		clause = prose.Capitalized(clause)
	}
	return strings.TrimSuffix(clause, ".") + "."
}

// listOrDash joins a list for a table's cell.
func listOrDash[T ~string](list []T) string {
	texts := make([]string, len(list))
	for i, item := range list {
		texts[i] = string(item)
	}
	return cmp.Or(strings.Join(texts, ", "), "–")
}

func appendNew[T comparable](list []T, item T) []T {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}
