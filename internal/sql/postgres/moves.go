package postgres

import (
	"slices"

	"interleave/internal/sql/expr"
	"interleave/txnproto"
)

// maxMoves is how many changes of a row's primary key are remembered.
const maxMoves = 8

// moves lets a statement follow a row whose primary key has changed, as PostgreSQL follows an update
// chain. To the store, such an update is a delete and an insert. Moves that were rolled back stay
// here, but no committed version refers to them.
type moves struct {
	destinations map[txnproto.Key][]txnproto.Key // of the latest rows that have left a key
	history      map[txnproto.Value][]move       // by row version
}

type move struct {
	from    txnproto.Key
	version txnproto.Value // of the version that it created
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

// movedTo returns the current key of a row that has left its key since the statement read it.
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
