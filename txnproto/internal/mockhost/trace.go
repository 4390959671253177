package mockhost

import (
	"cmp"
	"slices"

	"interleave/internal/base/userbug"
	"interleave/txnproto"
)

// tracedBug is the failure of a protocol in a file, with the calls that have led to it.
type tracedBug struct {
	bug   *userbug.Error
	calls string
}

func (e *tracedBug) Error() string { return e.bug.Text + "\n" + e.calls }

func (e *tracedBug) Unwrap() error { return e.bug }

// traceBug, if deferred, adds calls to a panic with a *userbug.Error.
func (d *Driver) traceBug() {
	v := recover()
	if bug, ok := v.(*userbug.Error); ok && len(d.callLog) > 0 {
		panic(&tracedBug{bug, d.Calls(d.suspects()...)})
	} else if v != nil {
		panic(v)
	}
}

// LatestCalls returns the calls that have led to the latest one.
func (e *Execution) LatestCalls() string { return e.Calls(e.suspects()...) }

// suspects returns the transaction of the latest call, those that have accessed its latest key most recently, and some that wait.
func (d *Driver) suspects() []txnproto.TxnID {
	const most = 3
	txns := []txnproto.TxnID{0}
	for _, c := range d.callLog {
		txns[0] = cmp.Or(c.txn, txns[0])
	}
	accesses := slices.DeleteFunc(slices.Clone(d.callLog), func(c loggedCall) bool { return c.kind != callAccess })
	slices.Reverse(accesses)
	latest := slices.IndexFunc(accesses, func(c loggedCall) bool { return c.txn == txns[0] })
	for _, c := range accesses {
		if latest >= 0 && len(txns) < most && c.key == accesses[latest].key && !slices.Contains(txns, c.txn) {
			txns = append(txns, c.txn)
		}
	}
	// The library of a file repeats their calls, which are logged only when they return.
	waiting := d.Stuck()
	return append(txns, waiting[:min(most, len(waiting))]...)
}
