package schedule

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/lazyregexp"
)

// Warnings describes operations that are valid, but mean something else in other notations.
// [Classify] includes them in its notes.
func (s *Schedule) Warnings() []string {
	return slices.DeleteFunc([]string{titleNote(s.Title), unusedNote(s.Unused), namesNote(s.TxnNames), s.lockWarning(), s.unlockWarning(), s.versions().warning(), s.spellingWarning(), s.timestampWarning(), s.initialWarning()}, func(w string) bool { return w == "" })
}

// namesNote says which numbers the transactions with names have got.
func namesNote(names []string) string {
	if names == nil {
		return ""
	}
	pairs := make([]string, len(names))
	for i, name := range names {
		pairs[i] = fmt.Sprintf("%s is %v", name, Txn(i+1))
	}
	return "The transactions are numbered: " + strings.Join(pairs, ", ") + "."
}

// lockWarning finds an unused savepoint that has the name of another transaction's item.
func (s *Schedule) lockWarning() string {
	for _, op := range s.Ops {
		accesses := func(o Op) bool { return string(o.Item) == op.Savepoint }
		uses := func(o Op) bool {
			return o.Txn == op.Txn && (o.Kind == RollbackTo && o.Savepoint == op.Savepoint || accesses(o))
		}
		if op.Kind == Savepoint && slices.ContainsFunc(s.Ops, accesses) && !slices.ContainsFunc(s.Ops, uses) {
			return fmt.Sprintf("s%d(%s) sets a savepoint. For a shared lock, write sl%[1]d(%[2]s).", op.Txn, op.Savepoint)
		}
	}
	return ""
}

// unlockWarning finds a u1(A) that ends T1's accesses to A, as an unlock would.
func (s *Schedule) unlockWarning() string {
	for i, op := range s.Ops {
		same := func(o Op) bool { return o.Txn == op.Txn && o.Item == op.Item }
		if op.Kind == Read && op.Lock == ForUpdate && op.Wait == Wait &&
			slices.ContainsFunc(s.Ops[:i], same) && !slices.ContainsFunc(s.Ops[i+1:], same) {
			return fmt.Sprintf("u%d(%s) is a read for update, not an unlock. Only an exercise with lock requests, such as sl%[1]d(%[2]s), has unlocks.", op.Txn, op.Item)
		}
	}
	return ""
}

// timestampWarning finds initial values such as p1=3 p2=8: one for each transaction, and none accessed.
func (s *Schedule) timestampWarning() string {
	txns := s.Txns()
	for _, in := range s.Initial {
		unused := func(t Txn) bool {
			item := Item(stem(string(in.Item)) + strconv.Itoa(int(t)))
			return slices.ContainsFunc(s.Initial, func(o Initial) bool { return o.Item == item }) &&
				!slices.ContainsFunc(s.Ops, func(op Op) bool { return op.Item == item || op.Kind == Scan })
		}
		if len(txns) > 1 && s.Timestamps == nil && !slices.ContainsFunc(txns, func(t Txn) bool { return !unused(t) }) {
			return fmt.Sprintf("%s=%d is the initial value of an item, not a timestamp: %s.", in.Item, in.Value, declareStamps)
		}
	}
	return ""
}

var initialOfItem = lazyregexp.New(`^(\w*[A-Za-z])(?:_?0|_init(?:ial)?)$`)

// initialWarning finds an unused A0=100 next to an item A without an initial value.
func (s *Schedule) initialWarning() string {
	for _, in := range s.Initial {
		m := initialOfItem().FindStringSubmatch(string(in.Item))
		if m != nil && !s.mentions(in.Item) && s.mentions(Item(m[1])) && !slices.ContainsFunc(s.Initial, func(o Initial) bool { return o.Item == Item(m[1]) }) {
			return fmt.Sprintf("%s and %s are different items: for the initial value of %[2]s, write %[2]s=%d.", in.Item, m[1], in.Value)
		}
	}
	return ""
}

// spellingWarning finds two items whose names differ only in case or underscores.
func (s *Schedule) spellingWarning() string {
	seen := map[string]Item{}
	for _, item := range s.Items() {
		folded := strings.ToLower(strings.ReplaceAll(string(item), "_", ""))
		if other, ok := seen[folded]; ok {
			return fmt.Sprintf("%s and %s are different items: case and underscores matter.", other, item)
		}
		seen[folded] = item
	}
	return ""
}
