package sql

import "interleave/workloads/sql/internal/exec"

// Statement is a prepared statement. It can run any number of times, in any session of its database. Besides its
// Source, it has the fields Verb, Level, which is the isolation level that it requests, and Columns, which are the
// names of its result columns.
type Statement = exec.Statement
