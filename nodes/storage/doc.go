// Package storage is the row store of one replica: committed rows, their old versions, access in
// key order, and the placement of keys on shards. It knows nothing of logs or transactions.
//
// The methods of Store are public API, as those of nodes.Store. Operations for the engine alone are
// therefore functions.
package storage
