package assignment

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/lazyregexp"
	"interleave/sim/stepwise"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto/schedule"
)

// An expectation holds if each of its clauses does, and a clause if any of its facts does:
//
//	T1 or T2 aborts, T3 does not wait, T3 reads x from T1
//
// A fact is about the whole execution, as its client sees it. It names no order of steps, no blocker and no abort reason,
// in all of which correct implementations of one protocol differ.
type expectation []clause

type clause []fact

type fact struct {
	txn     schedule.Txn
	kind    factKind
	negated bool
	item    schedule.Item // of a read
	operand int64         // the value that is read, or the number of its writer
}

type factKind int

const (
	waits factKind = iota
	aborts
	commits
	readsInitial
	readsFrom
	readsValue
)

var verbs = []string{waits: "wait", aborts: "abort", commits: "commit"}

// errFact is the error of a text that is no fact.
var errFact = errors.New(`is not allowed: want facts such as "T1 commits", "T1 or T2 aborts", "T1 does not wait", "nobody waits", ` +
	`"T1 reads x from T2", "T1 reads x = 5" or "T1 reads the initial x", without a blocker or a reason`)

var (
	conjunction = lazyregexp.New(`(?i) and `)
	disjunction = lazyregexp.New(`(?i) or `)
	leadingWord = lazyregexp.New(`(?i)^(and|then|either) `)
	subjectForm = lazyregexp.New(`(?i)^(T\d{1,6}|nobody|no one|all|both)(?: (.+))?$`)
	verbForm    = lazyregexp.New(`(?i)^(does not |do not |doesn['’]t |never )?(?:(waits?|blocks?|is blocked)|(aborts?|dies?|is aborted)|(commits?))$`)
	readForm    = lazyregexp.New(`(?i)^reads? (?:(?:the )?initial (\w+)|(\w+) from T(\d{1,6})|(\w+) ?= ?(-?\d{1,18}))$`)
)

// parseExpectation reads the facts about a schedule.
func parseExpectation(text string, s *schedule.Schedule) (all expectation, _ error) {
	for part := range strings.FieldsFuncSeq(input.Plain(text), func(c rune) bool { return strings.ContainsRune(",;\n", c) }) {
		part = leadingWord().ReplaceAllString(strings.TrimSuffix(strings.Join(strings.Fields(part), " "), "."), "")
		if part == "" {
			continue
		}
		clauses, err := parsePart(part, s)
		if err != nil {
			return nil, fmt.Errorf("%.80q %w", part, err)
		}
		all = append(all, clauses...)
	}
	if all == nil {
		return nil, fmt.Errorf("an empty text %w", errFact)
	}
	return all, nil
}

// parsePart reads the text between two commas.
func parsePart(part string, s *schedule.Schedule) (all expectation, _ error) {
	separator, isChoice := conjunction(), disjunction().MatchString(part)
	if isChoice && separator.MatchString(part) {
		return nil, errors.New(`has both "and" and "or": want a comma in place of "and"`)
	} else if isChoice {
		separator = disjunction()
	}
	for _, p := range completePhrases(separator.Split(part, -1)) {
		facts, err := p.parse(s)
		if err != nil {
			return nil, err
		} else if isChoice && len(facts) != 1 {
			return nil, errFact
		}
		for _, f := range facts {
			all = append(all, clause{f})
		}
	}
	if isChoice {
		return expectation{slices.Concat(all...)}, nil
	}
	return all, nil
}

type phrase struct{ subject, predicate string }

// completePhrases supplies either the predicates, as in "T1 and T2 commit", or the subjects, as in "T1 waits and commits".
func completePhrases(texts []string) []phrase {
	all := make([]phrase, len(texts))
	for i, text := range texts {
		if m := subjectForm().FindStringSubmatch(text); m != nil {
			all[i] = phrase{strings.ToLower(m[1]), m[2]}
		} else {
			all[i].predicate = leadingWord().ReplaceAllString(text, "")
		}
	}
	lacksPredicate := slices.ContainsFunc(all, func(p phrase) bool { return p.predicate == "" })
	for i := 1; i < len(all); i++ {
		if back := len(all) - i; lacksPredicate {
			all[back-1].predicate = cmp.Or(all[back-1].predicate, all[back].predicate)
		} else {
			all[i].subject = cmp.Or(all[i].subject, all[i-1].subject)
		}
	}
	return all
}

// parse returns a fact for each transaction of the subject.
func (p phrase) parse(s *schedule.Schedule) (all []fact, _ error) {
	f, ok := parsePredicate(p.predicate)
	subjects := s.Txns()
	switch {
	case !ok || p.subject == "":
		return nil, errFact
	case p.subject[0] == 't':
		subjects = []schedule.Txn{schedule.Txn(integer(p.subject[1:]))}
	case f.item != "" || f.negated:
		return nil, errFact
	case p.subject[0] == 'n':
		f.negated = true
	}
	for _, f.txn = range subjects {
		if len(subjects) > 1 && f.kind == aborts && rollsBack(s, f.txn) {
			continue // "nobody aborts" is about the protocol's decisions.
		}
		if err := f.checkIn(s); err != nil {
			return nil, err
		}
		all = append(all, f)
	}
	return all, nil
}

func rollsBack(s *schedule.Schedule, t schedule.Txn) bool {
	return slices.ContainsFunc(s.Of(t), func(op schedule.Op) bool { return op.Kind == schedule.Abort })
}

func parsePredicate(text string) (f fact, ok bool) {
	if m := verbForm().FindStringSubmatch(text); m != nil {
		verb := slices.IndexFunc(m[2:], func(spelling string) bool { return spelling != "" })
		return fact{kind: factKind(verb), negated: m[1] != ""}, true
	}
	switch m := readForm().FindStringSubmatch(text); {
	case m == nil:
		return fact{}, false
	case m[1] != "":
		return fact{kind: readsInitial, item: schedule.Item(m[1])}, true
	case m[2] != "":
		return fact{kind: readsFrom, item: schedule.Item(m[2]), operand: integer(m[3])}, true
	default:
		return fact{kind: readsValue, item: schedule.Item(m[4]), operand: integer(m[5])}, true
	}
}

func integer(digits string) int64 {
	n, _ := strconv.ParseInt(digits, 10, 64) // The patterns limit its length.
	return n
}

// checkIn rejects a fact that is not about the schedule.
func (f fact) checkIn(s *schedule.Schedule) error {
	accesses := func(t schedule.Txn, how func(schedule.Kind) bool) bool {
		return slices.ContainsFunc(s.Of(t), func(op schedule.Op) bool {
			return how(op.Kind) && schedule.CompareItems(op.Item, f.item) <= 0 && schedule.CompareItems(f.item, cmp.Or(op.End, op.Item)) <= 0
		})
	}
	switch writer := schedule.Txn(f.operand); {
	case !slices.Contains(s.Txns(), f.txn):
		return fmt.Errorf("names %v, which is not in the schedule: want one of %s", f.txn, schedule.JoinTxns(s.Txns(), ", "))
	case f.item != "" && !accesses(f.txn, schedule.Kind.Reads):
		return fmt.Errorf("cannot hold: want a schedule in which %v reads %s", f.txn, f.item)
	case f.kind == readsFrom && !accesses(writer, schedule.Kind.Writes):
		return fmt.Errorf(`cannot hold: want a schedule in which %v writes %s, or "reads the initial %[2]s"`, writer, f.item)
	case f.kind == readsValue && s.Initial == nil && !slices.ContainsFunc(s.Ops, func(op schedule.Op) bool { return op.Value != nil }):
		return fmt.Errorf("cannot hold: want a schedule with values, as in %s=0; w1(%[1]s=5)", f.item)
	case f.meansCommit() && rollsBack(s, f.txn):
		return fmt.Errorf("cannot hold: want a schedule in which %v does not roll back", f.txn)
	default:
		return nil
	}
}

func (f fact) meansCommit() bool {
	return f.kind == commits && !f.negated || f.kind == aborts && f.negated
}

// checkConsistent rejects two facts that exclude each other.
func (e expectation) checkConsistent() error {
	for i, a := range e {
		for _, b := range e[:i] {
			if len(a) == 1 && len(b) == 1 && a[0].excludes(b[0]) {
				return fmt.Errorf("%q and %q cannot both hold: want one of them", b, a)
			}
		}
	}
	return nil
}

func (f fact) excludes(other fact) bool {
	isEnd := func(f fact) bool { return f.kind == aborts || f.kind == commits }
	switch {
	case f.txn != other.txn || f == other:
		return false
	case isEnd(f) && isEnd(other):
		return f.meansCommit() != other.meansCommit()
	case f.item != other.item:
		return false
	default: // Only the last read counts, which has both a writer and a value.
		return f.kind == other.kind || f.item != "" && f.kind != readsValue && other.kind != readsValue
	}
}

// String returns the fact as it is read.
func (f fact) String() string {
	switch {
	case f.kind == readsInitial:
		return fmt.Sprintf("%v reads the initial %s", f.txn, f.item)
	case f.kind == readsFrom:
		return fmt.Sprintf("%v reads %s from %v", f.txn, f.item, schedule.Txn(f.operand))
	case f.kind == readsValue:
		return fmt.Sprintf("%v reads %s = %d", f.txn, f.item, f.operand)
	case f.negated:
		return fmt.Sprintf("%v does not %s", f.txn, verbs[f.kind])
	default:
		return fmt.Sprintf("%v %ss", f.txn, verbs[f.kind])
	}
}

// String returns the clause as it is read.
func (c clause) String() string { return strings.ReplaceAll(trace.List(c), ", ", " or ") }

// unmet returns the first clause that an execution does not meet, with what happens instead. It is nil if there is none.
func (e expectation) unmet(r *stepwise.Result) (_ clause, instead string) {
	for _, c := range e {
		var observed []string
		for _, f := range c {
			if holds, text := f.observe(r); !holds {
				observed = append(observed, text)
			}
		}
		if len(observed) == len(c) {
			return c, strings.Join(slices.Compact(observed), " and ")
		}
	}
	return nil, ""
}

// observe reports whether the fact holds, and says what happens in its respect. REQUIRES: the execution is not stuck.
func (f fact) observe(r *stepwise.Result) (holds bool, observed string) {
	switch f.kind {
	case waits:
		actual := fact{txn: f.txn, kind: waits, negated: !hasWaited(r, f.txn)}
		if aborted, how := (fact{txn: f.txn, kind: aborts}).observe(r); aborted && actual.negated {
			return actual == f, how + " without waiting"
		}
		return actual == f, actual.String()
	case aborts, commits:
		end := r.Transactions[slices.IndexFunc(r.Transactions, func(t stepwise.Txn) bool { return t.Txn == f.txn })]
		actual := fact{txn: f.txn, kind: aborts}
		if end.Outcome == string(stepwise.StepCommitted) {
			actual.kind = commits
		}
		if observed = actual.String(); end.Reason != "" {
			observed += " (" + end.Reason + ")"
		}
		return (actual.kind == f.kind) != f.negated, observed
	default:
		return f.observeRead(r)
	}
}

// observeRead judges the transaction's last read of the item.
func (f fact) observeRead(r *stepwise.Result) (holds bool, observed string) {
	var last *trace.Value
	for _, step := range r.Trace {
		if i := slices.IndexFunc(step.Reads, func(v trace.Value) bool { return v.Item == f.item }); i >= 0 && step.Txn == f.txn {
			last = &step.Reads[i]
		}
	}
	actual := fact{txn: f.txn, kind: readsInitial, item: f.item}
	switch {
	case last == nil:
		return false, fmt.Sprintf("%v does not get to read %s", f.txn, f.item)
	case f.kind == readsValue && last.State == trace.Known:
		actual.kind, actual.operand = readsValue, last.Value
	case last.Writer != nil:
		actual.kind, actual.operand = readsFrom, int64(*last.Writer)
	}
	return actual == f, actual.String()
}

// shortestWait exceeds the time that a victim takes to roll back, and is less than that between any two operations of a
// schedule. One implementation of wound-wait blocks the older transaction for that moment, and another does not.
const shortestWait = 5 * time.Microsecond

// hasWaited reports whether time has passed between a step that blocks a transaction and its next one.
func hasWaited(r *stepwise.Result, txn schedule.Txn) bool {
	var blocked *stepwise.Step
	for i := range r.Steps {
		switch step := &r.Steps[i]; {
		case step.Txn != txn:
		case blocked != nil && step.At.Sub(blocked.At) >= shortestWait:
			return true
		case step.Event != stepwise.StepWaits:
			blocked = nil
		case blocked == nil:
			blocked = step
		}
	}
	return false
}
