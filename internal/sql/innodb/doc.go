// Package innodb implements frontend.Dialect for MySQL and MariaDB with the InnoDB storage engine.
//
// Its engine locks, changes and checks one index record at a time, in the order in which the server does.
// It describes each operation with an indexop.Access, from which the lock manager (locking.NextKeys) derives
// the record and gap locks. Consistent reads use the generic engine.
//
//	cursor     locking reads, and the searches of UPDATE and DELETE: cursor.go, backward.go, extremes.go
//	optimizer  access paths: optimizer.go, fractions.go, subquery.go, derived.go
//	writer     inserts, updates and deletes, index by index: write.go, autoincrement.go, foreignkey.go
//
// When a subquery is evaluated, and whether its result can select an index, decides which rows a statement
// locks and in which order. The rules reproduce EXPLAIN and the lock tables of MariaDB 10.11 and MySQL 8.4 and
// 9.6. The type server says which product is simulated; package innodbserver selects it.
package innodb
