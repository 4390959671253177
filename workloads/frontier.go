package workloads

import "interleave/txnproto"

// frontier follows a sequence of consecutive keys that are finished in roughly ascending order.
type frontier struct {
	next  txnproto.Key          // the first key that is not finished
	ahead map[txnproto.Key]bool // the finished keys after it
}

// finish marks k as finished. It may be called again for the same key.
func (f *frontier) finish(k txnproto.Key) {
	if k < f.next {
		return
	}
	if f.ahead == nil {
		f.ahead = map[txnproto.Key]bool{}
	}
	for f.ahead[k] = true; f.ahead[f.next]; f.next++ {
		delete(f.ahead, f.next)
	}
}
