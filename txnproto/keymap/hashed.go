package keymap

import (
	"interleave/internal/base/freelist"
	"interleave/txnproto"
)

// hashed is a Map with a pool of values.
type hashed[V any] struct {
	index Map // position in vals, plus 1
	vals  []V
	free  []int32
}

func (h *hashed[V]) get(k txnproto.Key) (v V, ok bool) {
	if i := h.index.Get(k); i != 0 {
		return h.vals[i-1], true
	}
	return v, false
}

func (h *hashed[V]) set(k txnproto.Key, v V) {
	i := h.index.Ref(k)
	if *i == 0 {
		*i = freelist.Index(&h.vals, &h.free) + 1
	}
	h.vals[*i-1] = v
}

func (h *hashed[V]) delete(k txnproto.Key) bool {
	i := h.index.Get(k)
	if i != 0 {
		h.index.Delete(k)
		h.vals[i-1], h.free = *new(V), append(h.free, i-1)
	}
	return i != 0
}
