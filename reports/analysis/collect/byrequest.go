package collect

import (
	"slices"

	"interleave/internal/base/freelist"
	"interleave/txnproto"
)

// ByRequest holds a value for each open request. A client has one attempt in progress at most, but with a retry
// buffer it has several open requests. State that outlives an attempt must therefore not be indexed by client.
//
// A run without a retry buffer uses one entry per client, and allocates nothing.
type ByRequest[T any] struct {
	latest []requestEntry[T]   // by client: the request that was looked up last
	others [][]requestEntry[T] // by client: its other open requests
}

type requestEntry[T any] struct {
	request txnproto.RequestID // 0 if the entry is free
	value   T
}

// NewByRequest returns an empty table.
func NewByRequest[T any](clients int) ByRequest[T] {
	return ByRequest[T]{latest: make([]requestEntry[T], clients)}
}

// At returns the value of a request. The pointer is valid until the next call.
func (t *ByRequest[T]) At(client txnproto.ClientID, request txnproto.RequestID) *T {
	e := freelist.At(&t.latest, int(client))
	if e.request != request && (e.request != 0 || int(client) < len(t.others)) {
		e.exchange(freelist.At(&t.others, int(client)), request)
	}
	e.request = request
	return &e.value
}

// exchange moves e into others, unless it is free, and replaces it with the entry of request.
func (e *requestEntry[T]) exchange(others *[]requestEntry[T], request txnproto.RequestID) {
	if e.request != 0 {
		*others = append(*others, *e)
		*e = requestEntry[T]{}
	}
	if i := slices.IndexFunc(*others, func(o requestEntry[T]) bool { return o.request == request }); i >= 0 {
		*e = (*others)[i]
		*others = slices.Delete(*others, i, i+1)
	}
}

// End removes a request and returns its value. The caller must reset the value, which the client's next request
// reuses.
func (t *ByRequest[T]) End(client txnproto.ClientID, request txnproto.RequestID) *T {
	value := t.At(client, request)
	t.latest[client].request = 0
	return value
}

// othersOf returns the client's requests, except for the one that was looked up last.
func (t *ByRequest[T]) othersOf(client txnproto.ClientID) []requestEntry[T] {
	if int(client) < len(t.others) {
		return t.others[client]
	}
	return nil
}

// clear resets all values to zero.
func (t *ByRequest[T]) clear() {
	clear(t.latest)
	clear(t.others)
}
