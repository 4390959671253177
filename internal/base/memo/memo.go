// Package memo keeps a few results of a pure function for the whole process. A hit then changes only the time that a call takes.
package memo

import "sync"

// capacity suits a command, whose runs share a few settings. A search that keeps varying one only empties the cache.
const capacity = 32

// Cache is safe for concurrent use, and its zero value is empty. Its values are shared, so callers must not change them.
type Cache[K comparable, V any] struct {
	mu     sync.Mutex
	values map[K]V
}

// Get returns the value of a key, if the cache still has it.
func (c *Cache[K, V]) Get(key K) (value V, found bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	value, found = c.values[key]
	return value, found
}

// Put adds a value. If the cache is full, it first drops all others.
func (c *Cache[K, V]) Put(key K, value V) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.values == nil || len(c.values) == capacity {
		c.values = map[K]V{}
	}
	c.values[key] = value
}
