package notation

import (
	"fmt"
	"slices"
	"strconv"
)

// txnNumber returns -1 for a number that is too large.
func txnNumber(digits string) int32 {
	n, err := strconv.ParseInt(digits, 10, 32)
	if err != nil {
		return -1
	}
	return int32(n)
}

// Resolve makes an exercise of the steps of t, which the caller has put in order and assigned to
// their transactions.
func (t *Text) Resolve(steps []Step) (*Exercise, *Error) {
	e := &Exercise{Kind: t.Kind, Hierarchy: t.hierarchy}
	if t.Kind == Validation {
		e.Steps = steps
		if err := e.addSets(t.Sets); err != nil {
			return nil, err
		}
		return e, e.checkOrder()
	}
	for _, s := range steps {
		if len(s.Items) == 0 {
			e.Steps = append(e.Steps, s)
		}
		for _, item := range s.Items {
			s.Items = []string{item}
			e.Steps = append(e.Steps, s)
		}
	}
	if err := e.checkNodes(); err != nil {
		return nil, err
	}
	for _, word := range []string{"u", "ul"} {
		if err := e.resolveUnlocks(word); err != nil {
			return nil, err
		}
	}
	return e, e.checkOrder()
}

// resolveUnlocks decides whether a word means an unlock or an update lock. Courses use both u and ul
// in both senses, but never in both senses at once. The word is an unlock if it follows a lock of its
// item, and an update lock if it is followed by an upgrade, or if unlocks have another word.
func (e *Exercise) resolveUnlocks(word string) *Error {
	type lock struct {
		txn  int32
		item string
	}
	held := map[lock]Mode{}
	var holding, notHolding []int
	upgrade, otherUnlock := -1, false
	for i, s := range e.Steps {
		if len(s.Items) == 0 {
			continue
		}
		switch l := (lock{s.Txn, s.Items[0]}); {
		case s.word == word && held[l] == "":
			notHolding = append(notHolding, i)
		case s.word == word:
			holding = append(holding, i)
			if held[l] == Shared && e.locksNext(i, Exclusive) {
				upgrade = i
			}
		case s.Action == Lock:
			held[l] = s.Mode
		case s.Action == Unlock:
			otherUnlock = otherUnlock || s.word == "u" || s.word == "unlock"
			delete(held, l)
		}
	}
	all := slices.Concat(holding, notHolding)
	ambiguous := func(i int) *Error {
		s := e.Steps[i]
		return s.errorf("this may be an unlock or an update lock: write unlock%d(%s) or lock-U%[1]d(%[2]s)", s.Txn, s.Items[0])
	}
	upgraded := func(i int) bool { return e.locksNext(i, Exclusive) }
	switch {
	case len(all) == 0:
	case word == "ul" && otherUnlock && (notHolding != nil || upgrade >= 0), holding == nil && (otherUnlock || slices.ContainsFunc(notHolding, upgraded)):
		for _, i := range all {
			e.Steps[i].Action, e.Steps[i].Mode = Lock, Update
		}
		s := e.Steps[slices.Min(all)]
		e.Notes = append(e.Notes, fmt.Sprintf("%s%d(%s) is read as an update lock. For an unlock, write unlock%[2]d(%[3]s).", word, s.Txn, s.Items[0]))
	case holding != nil && notHolding != nil && !otherUnlock && !slices.ContainsFunc(notHolding, upgraded):
		s := e.Steps[notHolding[0]]
		e.Notes = append(e.Notes, fmt.Sprintf("%s%d(%s) is read as an unlock, like the others. For an update lock, write lock-U%[2]d(%[3]s).", word, s.Txn, s.Items[0]))
	case notHolding != nil:
		return ambiguous(notHolding[0])
	case word == "ul" && upgrade >= 0:
		return ambiguous(upgrade)
	case upgrade >= 0:
		s := e.Steps[upgrade]
		e.Notes = append(e.Notes, fmt.Sprintf("u%d(%s) is read as an unlock. For an update lock, write lock-U%[1]d(%[2]s).", s.Txn, s.Items[0]))
	}
	return nil
}

// locksNext reports whether the next lock operation of step i's transaction on its item requests a mode.
func (e *Exercise) locksNext(i int, mode Mode) bool {
	for _, s := range e.Steps[i+1:] {
		if s.Txn == e.Steps[i].Txn && (s.Action == Lock || s.Action == Unlock) && s.Items[0] == e.Steps[i].Items[0] {
			return s.Action == Lock && s.Mode == mode
		}
	}
	return false
}

// addSets turns each declared set into a read or a private write at the start of its transaction.
func (e *Exercise) addSets(sets []Step) *Error {
	for _, set := range slices.Backward(sets) {
		first := slices.IndexFunc(e.Steps, func(s Step) bool { return s.Txn == set.Txn })
		if first < 0 || e.Steps[first].Action != Begin {
			return set.errorf("T%d has a declared set, but no start: add start%[1]d before its other steps", set.Txn)
		}
		if len(set.Items) > 0 {
			e.Steps = slices.Insert(e.Steps, first+1, set)
		}
	}
	return nil
}

// checkOrder refuses a step that its transaction cannot take any more. Only unlocks may follow a commit.
func (e *Exercise) checkOrder() *Error {
	seen := map[int32]map[Action]bool{}
	for _, s := range e.Steps {
		did := seen[s.Txn]
		switch {
		case did == nil:
			did = map[Action]bool{}
			seen[s.Txn] = did
		case s.Action == Begin:
			return s.errorf("T%d has already begun: b%[1]d must be its first operation", s.Txn)
		}
		switch {
		case s.Action == Unlock:
		case did[Commit]:
			return s.errorf("T%d has already committed", s.Txn)
		case did[Abort]:
			return s.errorf("T%d has already aborted", s.Txn)
		case did[Finish] && s.Action != Commit:
			return s.errorf("T%d has already finished", s.Txn)
		case did[Validate] && (s.Action == Read || s.Action == Validate || s.Action == Abort):
			return s.errorf("T%d has already validated: want only its writes, finish or commit after that", s.Txn)
		case s.Action == Finish && !did[Validate]:
			return s.errorf("T%d finishes before it has validated: want v%[1]d first", s.Txn)
		}
		did[s.Action] = true
	}
	return nil
}
