// Package ballast is imported by tests that allocate quickly but keep little. On their small heaps
// the garbage collector would run after every 4 MB, and take a third of their time.
package ballast

// Bytes counts as live heap, but is never written and so takes no physical memory.
var Bytes = make([]byte, 32<<20)
