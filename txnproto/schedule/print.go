package schedule

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// String returns the schedule in the one form that [Parse] reads back to an equal
// schedule: r1(x) w2(x=5) c1, initial values in front, one line a time.
func (s *Schedule) String() string {
	var b strings.Builder
	if s.Name != "" && !bareStamp().MatchString(s.Name) { // T1 would be read as a transaction
		b.WriteString(s.Name + ": ")
	}
	named := b.Len()
	if s.Timestamps != nil {
		b.WriteString(s.timestampList())
	}
	if len(s.Initial) > 0 {
		if s.Timestamps != nil {
			b.WriteByte(' ')
		}
		b.WriteString("init")
		for _, in := range s.Initial {
			fmt.Fprintf(&b, " %s=%d", in.Item, in.Value)
		}
		b.WriteString(";")
	}
	for i, op := range s.Ops {
		switch {
		case s.Timed && (i == 0 || op.At != s.Ops[i-1].At):
			if b.Len() > 0 {
				b.WriteByte('\n')
			}
			b.WriteString(time.Duration(op.At).String() + ": ")
		case b.Len() > named:
			b.WriteByte(' ')
		}
		text := op.String()
		if s.resemblesLock(i) {
			text = "sp" + text[1:]
		}
		b.WriteString(text)
	}
	return b.String()
}

func (s *Schedule) timestampList() string {
	list := make([]string, len(s.Timestamps))
	for i, t := range s.Timestamps {
		list[i] = t.String()
	}
	for _, in := range s.InitialTimestamps {
		list = append(list, in.text())
	}
	return strings.Join(list, " ")
}

// String returns the operation as Parse reads it, without its time: r1(x) u nowait.
func (op Op) String() string { return op.name() + op.clauses() }

// cited is the operation in a message: its name, but A:=A-50 (T1) for an assignment, and r1(A)
// for a read into a variable.
func (op Op) cited() string {
	if op.Kind == Compute && op.Variable != "" {
		return fmt.Sprintf("%s:=%v (%v)", op.Variable, op.Value, op.Txn)
	}
	op.Variable = ""
	return op.name()
}

// name is the operation without lock and wait clauses, for pictures and reasons;
// a read for update has a letter of its own.
func (op Op) name() string {
	n := strconv.Itoa(int(op.Txn))
	switch op.Kind {
	case Begin:
		return "b" + n
	case Read, Scan:
		letter := "r"
		if op.Lock == ForUpdate {
			letter = "u"
		}
		if op.Kind == Scan {
			return letter + n + "[" + string(op.Item) + ".." + string(op.End) + "]"
		}
		if op.Variable != "" {
			return "let" + n + "(" + string(op.Variable) + "=" + letter + op.argument() + ")"
		}
		return letter + n + op.argument()
	case Write:
		return "w" + n + op.argument()
	case Insert:
		return "i" + n + op.argument()
	case Delete:
		return "d" + n + op.argument()
	case Savepoint:
		return "s" + n + "(" + op.Savepoint + ")"
	case RollbackTo:
		return "rb" + n + "(" + op.Savepoint + ")"
	case Release:
		return "rel" + n + "(" + op.Savepoint + ")"
	case Commit:
		return "c" + n
	case Abort:
		return "a" + n
	case Compute:
		if op.Variable == "" {
			return "display" + n + "(" + op.Value.String() + ")"
		}
		return "let" + n + "(" + string(op.Variable) + "=" + op.Value.String() + ")"
	default:
		panic(fmt.Sprintf("schedule: unknown kind %d", op.Kind))
	}
}

func (op Op) argument() string {
	if op.Value == nil {
		return "(" + string(op.Item) + ")"
	}
	return "(" + string(op.Item) + "=" + op.Value.String() + ")"
}

func (op Op) clauses() string {
	var out string
	if op.Lock == ForShare {
		out = " share"
	}
	switch op.Wait {
	case Wait:
	case NoWait:
		out += " nowait"
	case SkipLocked:
		out += " skip locked"
	case WaitFor:
		out += " wait " + op.Timeout.String()
	default:
		panic(fmt.Sprintf("schedule: unknown wait clause %d", op.Wait))
	}
	return out
}
