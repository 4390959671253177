package suite

import (
	"errors"
	"fmt"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/txnproto/internal/mockhost"
)

// anomalyError is a violation of isolation.
type anomalyError struct{ title, text string }

func (e anomalyError) Error() string { return e.text }

// verify checks the history of a finished run.
func verify(d *mockhost.Driver, level history.Level) (*history.Result, error) {
	res := d.CheckLevel(level)
	if res.OK {
		return res, d.CheckValues()
	}
	// The other anomalies of a long run would only bury the first that the guaranteed level forbids.
	i := slices.IndexFunc(res.Anomalies, func(a history.Anomaly) bool { return slices.Contains(a.Breaks, res.Promised) })
	if i < 0 {
		return nil, errors.New(res.String())
	}
	a := &res.Anomalies[i]
	text := fmt.Sprintf("isolation check FAILED: %s, which %v prohibits\n", a.Title(), level)
	if len(a.Cycle) == 0 {
		text += a.Because + "\n"
	}
	for _, e := range a.Cycle {
		text += e.Because + "\n"
	}
	var txns []txnproto.TxnID
	for _, id := range a.Txns {
		txns = append(txns, txnproto.TxnID(id))
	}
	mockhost.BlameCycle(d, a.Cycle)
	return nil, anomalyError{a.Title(), text + d.Calls(txns...)}
}

// leftover returns an error if a conformance.Leaker reports state, although all transactions have ended.
func leftover(d *mockhost.Driver) error {
	for _, s := range d.Shards {
		if l, ok := txnproto.As[interface{ Leftover() string }](s.Controller()); ok && l.Leftover() != "" {
			return fmt.Errorf("%w: shard %v keeps state after all transactions have ended: %s", mockhost.ErrLeak, s.Shard(), l.Leftover())
		}
	}
	return nil
}
