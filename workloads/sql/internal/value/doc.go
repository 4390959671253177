// Package value implements SQL values and data types: comparison, arithmetic, conversion, formatting and
// the encoding of rows.
//
// A Value is immutable and comparable, and its zero value is null. It has one of a few Kinds. A Type adds
// the rules of a column, such as its length, and Type.Coerce enforces them. Types without a Kind of their
// own, such as dates and UUIDs, are represented as Text.
//
// The functions follow PostgreSQL unless they say otherwise, and do not depend on the dialect: package expr
// chooses among them. They report errors with diag.Raise. Decimals have at most 18 digits.
//
// Value and Kind are part of the public API through aliases in package workloads/sql, and so are their
// methods. Operations that only the engine needs are therefore functions.
package value
