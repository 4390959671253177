package webcluster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/units"
	"interleave/internal/kernel/fault"
	"interleave/nodes/runevent"
	"interleave/reports/analysis/replay"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/execmode"
)

// lengthText writes a duration with up to three significant digits.
func lengthText(d time.Duration) string {
	number, unit, _ := strings.Cut(units.Time(int64(d)), " ")
	if strings.Contains(number, ".") {
		number = strings.TrimSuffix(strings.TrimRight(number, "0"), ".")
	}
	return number + " " + cmp.Or(unit, "s")
}

// list joins names as "a, b and c".
func list[T any](items []T) string {
	names := make([]string, len(items))
	for i, item := range items {
		names[i] = fmt.Sprint(item)
	}
	return prose.JoinAnd(names)
}

// agree returns the form of a verb for that many subjects.
func agree(subjects int, singular, plural string) string {
	if subjects == 1 {
		return singular
	}
	return plural
}

// sentences joins those that are not empty.
func sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}

func endpointName(e runevent.Endpoint) string {
	if e.Client >= 0 {
		return fmt.Sprintf("Client %d", e.Client) // Watch and --follow also count from 0.
	}
	return fmt.Sprintf("%v on %v", e.Shard, e.Node)
}

func (h *history) keyName(k txnproto.Key) string {
	if h.KeyName != nil {
		return h.KeyName(k)
	}
	return fmt.Sprint("key ", uint64(k))
}

func (h *history) keyNames(keys []txnproto.Key) string {
	if len(keys) > 2 {
		return fmt.Sprint(len(keys), " rows")
	}
	var names []string
	for _, k := range keys {
		names = append(names, h.keyName(k))
	}
	return list(names)
}

// holdsLocks reports whether the run's controller locks a transaction's writes until it knows the outcome.
func holdsLocks(run *spec.Run) bool {
	p := txnproto.MustProtocol(run.Protocol)
	if params, err := run.Design().Params(); err == nil {
		p = p.Under(params)
	}
	return p.Family == txnproto.FamilyLocking && !execmode.ReleasesEarly(p)
}

// holding says what an in-doubt branch holds, as in "locks account 2". It is "" if the branch has no writes.
func (h *history) holding(d runevent.DoubtBegan) string {
	switch {
	case len(d.Writes) == 0:
		return ""
	case h.locks:
		return "locks " + h.keyNames(d.Writes)
	default:
		return "has yet to write " + h.keyNames(d.Writes)
	}
}

// awaited names what a wait is for, as in "account 2".
func (h *history) awaited(w runevent.WaitBegan) string {
	if len(w.For) == 0 {
		return "its turn"
	}
	return h.keyName(w.Key)
}

// because completes "it aborts, because".
func because(reason txnproto.AbortReason) string {
	switch reason {
	case txnproto.RPCTimeout:
		return "a shard does not answer in time"
	case txnproto.LeaderChange:
		return "one of its shards has lost or changed its leader"
	case txnproto.Deadlock:
		return "it is the victim of a deadlock"
	case txnproto.Wounded:
		return "an older transaction wounds it"
	case txnproto.Validation:
		return "it fails validation"
	case txnproto.Pending:
		return "it conflicts with a transaction that is committing"
	case txnproto.TSOrder:
		return "it violates the timestamp order"
	case txnproto.WriteConflict:
		return "another transaction writes the same row"
	default:
		return "its concurrency control rejects it (" + label.Reason(reason) + ")"
	}
}

// faultWords has the wording of each kind of fault that the view draws.
var faultWords = map[string]struct {
	state, button string
	lasts         string    // completes "n1 is"
	begins, ends  [2]string // complete "n1" and "n1 and n2"
}{
	"crash":     {"crashed", "Restart now", "down", [2]string{"crashes", "crash"}, [2]string{"restarts", "restart"}},
	"partition": {"cut off", "Heal now", "cut off", [2]string{"is cut off", "are cut off"}, [2]string{"is reconnected", "are reconnected"}},
	"pause":     {"paused", "Resume now", "paused", [2]string{"pauses", "pause"}, [2]string{"resumes", "resume"}},
}

// sideNames names the members of one side of a fault. nodes are those that it resolved to, if they are known.
func sideNames(side fault.Side, nodes []txnproto.NodeID) (names []string) {
	for _, n := range nodes {
		names = append(names, n.String())
	}
	for _, target := range side {
		switch {
		case target.Role == fault.RoleClients, target.Role == fault.RoleAll && len(nodes) > 0:
			names = append(names, "the client side")
		case len(nodes) > 0:
		case target.Role == fault.RoleNodes:
			names = append(names, "the other nodes")
		case target.Role == fault.RoleAll:
			names = append(names, "all others")
		default:
			names = append(names, target.String())
		}
	}
	return names
}

// faultClause returns the targets of a fault, followed by the form of a verb that agrees with them.
func faultClause(f fault.Fault, nodes []txnproto.NodeID, verb [2]string, preposition string) string {
	names := sideNames(f.A, nodes)
	text := list(names) + " " + agree(len(names), verb[0], verb[1])
	if f.B != nil {
		text += " " + preposition + " " + list(sideNames(f.B, nil))
	}
	return text
}

// onset returns a clause such as "n1 crashes".
func onset(f *replay.Fault) string {
	return faultClause(f.Fault, f.Nodes, faultWords[f.Fault.Kind.Name].begins, "from")
}

// recovery returns a clause such as "n1 restarts".
func recovery(f *replay.Fault) string {
	return faultClause(f.Fault, f.Nodes, faultWords[f.Fault.Kind.Name].ends, "to")
}

// capitalize makes a clause the beginning of a sentence. The name of a node keeps its case.
func capitalize(clause string) string {
	if rest, ok := strings.CutPrefix(clause, "the "); ok {
		return "The " + rest
	}
	return clause
}
