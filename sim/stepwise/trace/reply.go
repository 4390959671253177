package trace

import "cmp"

// Reply is the database's answer to an SQL statement.
type Reply struct {
	// Columns is nil unless the statement returns rows.
	Columns []string
	Rows    [][]string
	// Tag is the command tag, such as UPDATE 1.
	Tag string
	// Code is the SQLSTATE or the error number, and Error the message. Both are empty if the statement has succeeded.
	Code, Error string
}

// Decision classifies the reply. A COMMIT of a failed transaction has the tag ROLLBACK.
func (r *Reply) Decision() Decision {
	switch {
	case r.Error != "":
		return Failed
	case r.Tag == "BEGIN":
		return Begun
	case r.Tag == "COMMIT":
		return Committed
	case r.Tag == "ROLLBACK":
		return RolledBack
	default:
		return Done
	}
}

// InFailedTransaction is the SQLSTATE of a statement that fails only because its transaction has already failed.
const InFailedTransaction = "25P02"

// Condition names the error, such as "deadlock" or "error 42601". It is empty if there is none, or if its code is
// InFailedTransaction.
func (r *Reply) Condition() string {
	if r.Error == "" || r.Code == InFailedTransaction {
		return ""
	}
	return cmp.Or(ConditionName(r.Code), "error "+r.Code)
}

// ConditionName names the common SQLSTATEs and MariaDB error numbers. It returns "" for the others.
func ConditionName(code string) string {
	switch code {
	case "23502":
		return "not-null violation"
	case "23503":
		return "foreign-key violation"
	case "23505", "1062":
		return "unique violation"
	case "23514":
		return "check violation"
	case "3B001":
		return "no such savepoint"
	case "40001":
		return "serialization failure"
	case "40P01", "1213":
		return "deadlock"
	case "55P03":
		return "lock not available"
	case "1020":
		return "write conflict"
	case "1205":
		return "lock timeout"
	default:
		return ""
	}
}
