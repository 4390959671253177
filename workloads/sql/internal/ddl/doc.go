// Package ddl runs CREATE, ALTER, DROP and TRUNCATE on the catalog and the initial rows.
//
// DDL is not transactional, and runs only while a schema is loaded. A new constraint is validated against
// the existing rows. An unsupported default, check constraint or trigger does not fail the schema: it is
// recorded, and a statement that depends on it is refused when it is prepared.
//
// The differences between dialects are the methods of Dialect and the fields of Rules.
package ddl
