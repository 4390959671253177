package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-sql-driver/mysql"
	"github.com/lib/pq"
	"modernc.org/sqlite"
)

// system is a real database and the protocol that stands for it.
type system struct {
	name, protocol, driver string
	versionQuery           string
	// show returns the query for the value of a setting.
	show func(name string) string
	// unit is that of the durations that the server shows as plain numbers.
	unit time.Duration
	// assumed are the settings for which the protocol has no parameter, with the values that it models.
	assumed map[string]string
	// texts are types that it has another name for.
	texts *strings.Replacer
	// setup is what each connection says first.
	setup func(given map[string]string) []string
	// reset returns a connection to its initial state, so that the next script can reuse it from
	// pool. Without it, every script has new connections.
	reset []string
	pool  *sql.DB
	// id is the query for a session's ID. waiters returns the IDs of the sessions that wait for a
	// lock, and is polled at the interval every; it is nil if the system cannot tell.
	id      string
	waiters func(context.Context, *sql.Conn) ([]int64, error)
	every   time.Duration
	code    func(error) string
	// unknown is the code of a statement that is not in the system's language.
	unknown string
	again   string // codes of errors after which pgbench tries a transaction again
}

var systems = map[string]*system{
	"postgres": {
		name: "postgres", texts: strings.NewReplacer(), protocol: "postgres", driver: "postgres", versionQuery: "show server_version",
		setup: func(given map[string]string) []string {
			if given["enable_indexscan"] == "off" { // The parameter leaves only sequential scans.
				given = merged(given, map[string]string{"enable_bitmapscan": "off"})
			}
			return settings("set %s = '%s'", given, 0)
		},
		show: func(name string) string { return "select setting from pg_settings where name = '" + name + "'" }, unit: time.Millisecond,
		assumed: map[string]string{
			"enable_seqscan": "on", "synchronous_commit": "on", "statement_timeout": "0", "idle_in_transaction_session_timeout": "0",
			"default_transaction_deferrable": "off", "max_pred_locks_per_page": "2", "max_pred_locks_per_relation": "-2",
			"max_pred_locks_per_transaction": "64", "random_page_cost": "4", "standard_conforming_strings": "on",
		},
		id: "select pg_backend_pid()", every: 2 * time.Millisecond, unknown: "42601", again: "40001 40P01",
		waiters: postgresWaiters, reset: []string{"rollback", "discard all"},
		code: func(err error) string {
			if e := (*pq.Error)(nil); errors.As(err, &e) {
				return string(e.Code)
			}
			return err.Error()
		},
	},
	"mariadb": innodb("mariadb", mariadbWaiters, "STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION"),
	"mysql": innodb("mysql", mysqlWaiters,
		"ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION"),
	"sqlite": {
		name: "sqlite", texts: strings.NewReplacer(), protocol: "sqlite", driver: "sqlite", versionQuery: "select sqlite_version()",
		setup: func(given map[string]string) []string { return settings("pragma %s = %s", given, time.Millisecond) },
		show:  func(name string) string { return "pragma " + name }, unit: time.Millisecond,
		assumed: map[string]string{"locking_mode": "normal", "read_uncommitted": "false", "recursive_triggers": "false"},
		unknown: sqliteSyntax, again: "SQLITE_BUSY SQLITE_BUSY_SNAPSHOT",
		code: func(err error) string {
			if e := (*sqlite.Error)(nil); errors.As(err, &e) {
				if strings.Contains(e.Error(), "syntax error") {
					return sqliteSyntax
				}
				return sqliteCode(e.Code())
			}
			return err.Error()
		},
	},
}

// innodb describes MariaDB or MySQL.
func innodb(name string, waiters func(context.Context, *sql.Conn) ([]int64, error), sqlMode string) *system {
	// MariaDB 10.11 has only the older name of transaction_isolation.
	variables := strings.NewReplacer()
	if name == "mariadb" {
		variables = strings.NewReplacer("transaction_isolation", "tx_isolation")
	}
	return &system{
		name: name, texts: strings.NewReplacer(" text ", " varchar(200) "), protocol: "innodb", driver: "mysql", versionQuery: "select version()",
		setup: func(given map[string]string) []string {
			all := settings("set session %s = %s", given, time.Second)
			for i := range all {
				all[i] = variables.Replace(all[i])
			}
			return all
		},
		show: func(variable string) string {
			if name == "mysql" && variable == "innodb_snapshot_isolation" {
				return "select false" // MySQL lacks the variable, and behaves as if it were off.
			}
			return "select @@" + variables.Replace(variable)
		},
		unit: time.Second,
		assumed: map[string]string{
			"autocommit": "true", "foreign_key_checks": "true", "innodb_deadlock_detect": "true", "div_precision_increment": "4",
			"explicit_defaults_for_timestamp": "true", "default_storage_engine": "InnoDB", "sql_mode": sqlMode,
		},
		id: "select connection_id()", waiters: waiters, every: 15 * time.Millisecond, unknown: "1064", again: "1020 1213",
		code: func(err error) string {
			if e := (*mysql.MySQLError)(nil); errors.As(err, &e) {
				return strconv.Itoa(int(e.Number))
			}
			return err.Error()
		},
	}
}

// settings are a protocol's parameters as the system's own statements, which say durations in a
// unit; 0: with it.
func settings(format string, given map[string]string, unit time.Duration) []string {
	var all []string
	for _, name := range slices.Sorted(maps.Keys(given)) {
		value := given[name]
		if d, err := time.ParseDuration(value); err == nil && unit > 0 {
			value = strconv.FormatInt(int64(d/unit), 10)
		} else if unit > 0 && strings.Contains(value, "-") { // such as read-committed
			value = "'" + value + "'"
		}
		all = append(all, fmt.Sprintf(format, name, value))
	}
	return all
}

// sqliteSyntax is what SQLite calls SQLITE_ERROR, as other mistakes.
const sqliteSyntax = "syntax error"

// sqliteCode is an extended result code by the name of its kind.
func sqliteCode(code int) string {
	switch code & 0xff {
	case 5:
		if code == 5|2<<8 {
			return "SQLITE_BUSY_SNAPSHOT"
		}
		return "SQLITE_BUSY"
	case 1:
		return "SQLITE_ERROR"
	case 19:
		return "SQLITE_CONSTRAINT"
	default:
		return fmt.Sprintf("SQLITE %d", code)
	}
}
