package clienthook

import "interleave/txnproto"

// EndObserver is implemented by programs whose workload depends on which requests have ended.
type EndObserver interface {
	// RequestEnded is called when the client knows the final outcome of the program's request.
	RequestEnded(committed bool)
}

// EndedByError reports whether a program that has rolled back did so because of an error.
func EndedByError(program txnproto.Program) bool {
	p, ok := program.(interface{ Failed() bool })
	return ok && p.Failed()
}
