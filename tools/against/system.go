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
	// given are parameters that hold unless others are asked for.
	given map[string]string
	// shortTimeouts are added to given for scripts whose order may require a lock wait to time out.
	shortTimeouts map[string]string
	// planner are statements that steer the server to the access paths that the simulator assumes.
	planner []string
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
		setup: func(given map[string]string) []string { return settings("set %s = '%s'", given, 0) },
		// At serializable, a sequential scan takes a predicate lock on the whole table. The cost
		// penalty of a disabled but unavoidable scan would trigger JIT compilation.
		planner: []string{"set enable_seqscan = off", "set enable_bitmapscan = off", "set jit = off"},
		id:      "select pg_backend_pid()", every: 2 * time.Millisecond, unknown: "42601", again: "40001 40P01",
		waiters: postgresWaiters, reset: []string{"rollback", "discard all"},
		code: func(err error) string {
			if e := (*pq.Error)(nil); errors.As(err, &e) {
				return string(e.Code)
			}
			return err.Error()
		},
	},
	"mariadb": innodb("mariadb", mariadbWaiters, true),
	"mysql":   innodb("mysql", mysqlWaiters, false),
	"sqlite": {
		name: "sqlite", texts: strings.NewReplacer(), protocol: "sqlite", driver: "sqlite", versionQuery: "select sqlite_version()",
		setup: func(given map[string]string) []string {
			return append(settings("pragma %s = %s", given, time.Millisecond), "pragma foreign_keys = on")
		},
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

// innodb describes MariaDB or MySQL. MySQL lacks innodb_snapshot_isolation and behaves as if it were off.
func innodb(name string, waiters func(context.Context, *sql.Conn) ([]int64, error), hasSnapshotIsolation bool) *system {
	const snapshotIsolation = "innodb_snapshot_isolation"
	return &system{
		name: name, texts: strings.NewReplacer(" text ", " varchar(200) "), protocol: "innodb", driver: "mysql", versionQuery: "select version()",
		given:         map[string]string{snapshotIsolation: strconv.FormatBool(hasSnapshotIsolation)},
		shortTimeouts: map[string]string{"innodb_lock_wait_timeout": "2s"},
		setup: func(given map[string]string) []string {
			if !hasSnapshotIsolation && given[snapshotIsolation] == "false" {
				given = maps.Clone(given)
				delete(given, snapshotIsolation)
			}
			return settings("set session %s = %s", given, time.Second)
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
