package mockhost

import (
	"fmt"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/calltrace"
)

// fileCalls are the calls of a protocol in a file, as its library has seen them. The driver's own log has fewer: it does not
// know of a request that is repeated and waits again, for example.
type fileCalls struct {
	calltrace.Log
	logged []int // for each call, the length of the driver's log at its end
}

// tracedShard is the host of a controller whose calls are recorded.
type tracedShard struct{ *untraced }

// untraced lets a Shard be embedded, although it has a method of that name.
type untraced = Shard

// CallLog implements calltrace.Host.
func (s tracedShard) CallLog() *calltrace.Log { return &s.d.fileCalls.Log }

func (s *Shard) newController() txnproto.Controller {
	if s.d.fileCalls != nil {
		return s.d.Protocol.New(tracedShard{s}, s.d.params)
	}
	return s.d.Protocol.New(s, s.d.params)
}

func (d *Driver) recordFileCalls() {
	f := &fileCalls{}
	f.Names.Keys = func(k txnproto.Key) string { return fmt.Sprintf("k%d", k) }
	f.OnCall = func(*calltrace.Call) { f.logged = append(f.logged, len(d.callLog)) }
	d.fileCalls = f
}

// FileCalls returns the calls of a protocol in a file for each step of the Transcript, with the first wrong decision marked.
// Those of the constructors are in the first step. REQUIRES: Traces was set.
func (e *Execution) FileCalls() (byStep [][]*calltrace.Call) {
	f := e.fileCalls
	if c := e.blamedCall(); c != nil {
		c.Wrong = e.blamed.why
	}
	from := 0
	for i := range e.taken {
		to := len(f.Calls)
		if i+1 < len(e.taken) {
			to = e.taken[i+1].firstFileCall
		}
		byStep, from = append(byStep, f.Calls[from:to]), to
	}
	return byStep
}

// OmitsFileCalls reports whether FileCalls lacks the later ones.
func (e *Execution) OmitsFileCalls() bool { return e.fileCalls.IsFull() }

// blamedCall returns the call that has made the blamed entry of the driver's log, or nil.
func (d *Driver) blamedCall() *calltrace.Call {
	f := d.fileCalls
	if d.blamed.why == "" || d.blamed.call < 0 || d.blamed.call >= len(d.callLog) {
		return nil
	}
	entry := &d.callLog[d.blamed.call]
	after, _ := slices.BinarySearch(f.logged, d.blamed.call+1) // the first call that ends after the entry
	if entry.kind == callResolve {
		after-- // The host hears of an answer when its call has ended.
	}
	if after < 0 || after == len(f.Calls) || f.IsFull() && after == len(f.Calls)-1 {
		return nil
	}
	c := f.Calls[after]
	isRequest := c.Txn == entry.txn && (c.Method == "prepare") == (entry.kind == callPrepare) // The method prepare is optional.
	if entry.kind == callKill || entry.kind == callResolve || isRequest {
		return c
	}
	return nil
}
