package clienthook

import "interleave/txnproto"

// Dispatched is implemented by programs whose client sends their operations in rounds, even if they are stored procedures of
// a leaderless protocol; see commit.Procedure.Rounds.
type Dispatched interface {
	txnproto.Declarer
	// RoundEnds returns, for each round of the current attempt, the index at which it ends in the declared operations.
	// It is empty if the attempt needs no round.
	RoundEnds() []int
}
