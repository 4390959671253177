package schedule

import (
	"fmt"
	"slices"
	"strconv"

	"interleave/internal/base/lazyregexp"
)

// versionUse is the evidence that a schedule is in multiversion notation, as r1(x0) w2(x2) is. Read as items,
// versions have no conflicts, so that write skew would be serializable. The zero value means no evidence.
type versionUse struct {
	first, second Item // two versions of one item
	op            int  // the position of the first access to second
	// certain is false if the names are as likely to be items, as in w1(x1) w2(x2) r1(x2).
	certain bool
}

var versioned = lazyregexp.New(`^(\w*?[A-Za-z])(?:_?([0-9]+)|_(init))$`)

// splitVersion returns x and 2 for x2. A name without a number has the version "".
func splitVersion(item Item) (name, version string) {
	switch m := versioned().FindStringSubmatch(string(item)); {
	case m == nil:
		return string(item), ""
	case m[3] != "":
		return m[1], "0"
	default:
		return m[1], m[2]
	}
}

// versions recognizes multiversion notation. A version has one writer, and is read only after it is written, except
// for the initial version 0. Most books number a version by its writer, and some count the versions.
func (s *Schedule) versions() (v versionUse) {
	writers := map[Item]Txn{}
	firstOf := map[string]Item{}
	hasSeveral, hasZero := map[string]bool{}, map[string]bool{}
	byWriter, reads, fromZero := true, false, false
	for i, op := range s.Ops {
		if op.Item == "" {
			continue
		}
		name, version := splitVersion(op.Item)
		writer, written := writers[op.Item]
		switch {
		case version == "": // some courses number only the reads
		case op.Kind.Writes() && (!written || writer == op.Txn) && (version != "0" || op.Txn == 0):
			writers[op.Item] = op.Txn
			byWriter = byWriter && version == strconv.Itoa(int(op.Txn))
		case op.Kind == Read && (version == "0" || written || s.writesBefore(i, Item(name))):
			reads = true
		default:
			return versionUse{}
		}
		if first, seen := firstOf[name]; !seen {
			firstOf[name] = op.Item
		} else if first != op.Item {
			hasSeveral[name] = true
			if v.first == "" {
				v = versionUse{first: first, second: op.Item, op: i}
			}
		}
		hasZero[name] = hasZero[name] || version == "0"
		fromZero = fromZero || hasZero[name] && hasSeveral[name]
	}
	isDeclared := func(item Item) bool {
		return slices.ContainsFunc(s.Initial, func(in Initial) bool { return in.Item == item })
	}
	if !reads || !byWriter && !fromZero || isDeclared(v.first) && isDeclared(v.second) {
		return versionUse{}
	}
	v.certain = byWriter && fromZero || len(hasSeveral) > 1
	return v
}

func (s *Schedule) writesBefore(i int, item Item) bool {
	return slices.ContainsFunc(s.Ops[:i], func(op Op) bool { return op.Kind.Writes() && op.Item == item })
}

func (v versionUse) warning() string {
	if v.first == "" {
		return ""
	}
	return fmt.Sprintf("%s and %s are different items, not versions of one. Omit version numbers: the protocol chooses the version.", v.first, v.second)
}

func (v versionUse) refusal() string {
	return fmt.Sprintf("%s and %s look like versions of one item, and multiversion notation is not supported: omit the version numbers and "+
		"run a protocol such as si or mvto, which chooses the versions; if they are different items, begin with init %[1]s=0 %[2]s=0", v.first, v.second)
}
