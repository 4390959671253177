// Package memory hides the cost of random access to the large tables of a run: the cache miss, by
// prefetching, and the TLB miss, by huge pages. Both are hints, which change only the running time.
package memory

import "unsafe"

// Prefetch loads the cache line in which *p begins.
func Prefetch[T any](p *T) { line(unsafe.Pointer(p)) }
