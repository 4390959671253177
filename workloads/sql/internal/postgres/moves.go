package postgres

import (
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/expr"
)

// maxMoves is the number of changes of a row's primary key that are remembered.
const maxMoves = 8

// moves lets a statement follow a row whose primary key has changed, as PostgreSQL follows an update chain. To
// the store, such an update is a delete and an insert. A move that was rolled back stays recorded, but no
// committed version refers to it.
type moves struct {
	destinations map[txnproto.Key][]txnproto.Key // for each old key, the new keys of the rows that recently had it
	history      map[txnproto.Value][]move       // the earlier moves of each row version
}

type move struct {
	from    txnproto.Key
	version txnproto.Value // the row version that the move created
}

func appendRecent[T any](list []T, item T) []T {
	return append(slices.Clone(list[max(0, len(list)-maxMoves+1):]), item)
}

func (m *moves) recordMove(old expr.RowRef, to txnproto.Key, word txnproto.Value) {
	if m.history == nil {
		m.destinations, m.history = map[txnproto.Key][]txnproto.Key{}, map[txnproto.Value][]move{}
	}
	m.history[word] = appendRecent(m.history[old.Version], move{old.Key, word})
	for _, step := range m.history[word] {
		m.destinations[step.from] = appendRecent(m.destinations[step.from], to)
	}
}

func (m *moves) recordUpdate(old, word txnproto.Value) {
	if steps := m.history[old]; steps != nil {
		m.history[word] = steps
	}
}

// movedTo returns the current key of a row whose key has changed since the statement read it.
func (en *engine) movedTo(was *expr.RowRef) (txnproto.Key, bool) {
	m := &en.server.moves
	since := func(step move) bool { return step.from == was.Key && step.version > was.Version }
	for _, key := range slices.Backward(m.destinations[was.Key]) {
		if row := en.Access.ReadNewest(key); row.Exists && !row.Own && slices.ContainsFunc(m.history[row.Value], since) {
			return key, true
		}
	}
	return 0, false
}
