// Package rowstore defines the key-value interface on which SQL runs, and the data structures beneath the
// catalog.
//
// A Store is one transaction of an ordered key-value store, normally that of a simulated protocol. The
// result of an operation is valid only until the next one. Memory is a Store without concurrency control,
// which holds a database's initial rows. Labels maps index values to keys in the same order.
//
// The package also defines the engine's resource limits. They count rows and estimated bytes, never time or
// real memory, so a statement has the same outcome on every machine.
package rowstore
