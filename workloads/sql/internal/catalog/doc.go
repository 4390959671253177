// Package catalog holds the schema of a database (tables, columns, indexes, foreign keys and sequences) and
// its initial rows, and maps rows and index entries to the keys of a rowstore.Store.
//
// Each table and each index owns one range of keys; see Index. The value of a row's key is the address of
// its columns in Catalog.Records, and the value of an index entry is the key of its row. Keys are assigned
// deterministically. Changing their layout changes the digests of stored runs.
//
// Package ddl changes the schema, and only while it is loaded. During a run the definitions are fixed, but
// sequences, index labels, records and statistics still grow. These are not transactional.
//
// A Resolver looks up the names in a statement, and raises an error for an unknown one.
package catalog
