package pgbench

import "interleave/workloads/sql/sqlpack"

// Pack encodes several files as one text, whatever they contain. It adds a missing final newline.
func Pack(names []string, texts map[string]string) string { return sqlpack.Pack(names, texts) }

// Unpack returns the files of a pack by their names. It omits malformed entries.
func Unpack(pack string) map[string]string { return sqlpack.Unpack(pack) }
