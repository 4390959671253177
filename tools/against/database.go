package main

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/course/sessions"
)

// database opens the one at source, or a new file where the system has no server. done closes it.
func (s *system) database(source string) (db *sql.DB, done func(), err error) {
	dir := ""
	if s.driver == "sqlite" {
		if dir, err = os.MkdirTemp("", "against"); err != nil {
			return nil, nil, err
		}
		source = filepath.Join(dir, "db") + "?_pragma=synchronous(off)"
	}
	if db, err = sql.Open(s.driver, source); err != nil {
		return nil, nil, err
	}
	return db, func() {
		db.Close()
		if dir != "" {
			os.RemoveAll(dir)
		}
	}, nil
}

// sharedDatabase is like database, but keeps connections that can be reset until the process exits.
// Starting a PostgreSQL backend costs more than running a schedule.
func (s *system) sharedDatabase(source string) (db *sql.DB, done func(), err error) {
	if s.reset == nil {
		return s.database(source)
	}
	if s.pool == nil {
		if s.pool, err = sql.Open(s.driver, source); err != nil {
			return nil, nil, err
		}
		s.pool.SetMaxIdleConns(5) // four sessions and the control connection
	}
	return s.pool, func() {}, nil
}

// release ends a session and its transaction.
func (s *system) release(c *conn) {
	if c.closed {
		return
	}
	c.closed = true
	reusable := s.reset != nil && !c.busy
	for i := 0; reusable && i < len(s.reset); i++ {
		_, err := c.c.ExecContext(context.Background(), s.reset[i])
		reusable = err == nil
	}
	if !reusable {
		_ = c.c.Raw(func(any) error { return driver.ErrBadConn }) // keeps it out of the pool
	}
	c.c.Close()
}

// open begins a session with the settings that both sides have.
func (s *system) open(ctx context.Context, db *sql.DB, given map[string]string) (*conn, error) {
	c, err := db.Conn(ctx)
	if err != nil {
		return nil, err
	}
	for _, x := range s.setup(given) {
		if _, err := c.ExecContext(ctx, x); err != nil {
			return nil, fmt.Errorf("%s: %w", x, err)
		}
	}
	out := &conn{c: c}
	if s.id != "" {
		err = c.QueryRowContext(ctx, s.id).Scan(&out.id)
	}
	return out, err
}

var createTable = regexp.MustCompile("(?i)^\\s*create\\s+table\\s+(?:if\\s+not\\s+exists\\s+)?((?:\"[^\"]*\"|`[^`]*`|[^\\s(])+)")

// tableNames returns the tables that a setup creates, as it spells them.
func tableNames(setup []string) []string {
	var tables []string
	for _, text := range setup {
		if match := createTable.FindStringSubmatch(text); match != nil {
			tables = append(tables, match[1])
		}
	}
	return tables
}

// unquoted is a table's name without quotes and schema.
func unquoted(name string) string {
	return strings.Trim(name[strings.LastIndex(name, ".")+1:], "\"`[]")
}

// dropTables drops them in one statement where it can, since foreign keys may form a cycle.
// Otherwise it goes backwards, so that referencing tables are dropped first.
func dropTables(ctx context.Context, c *sql.Conn, tables []string) error {
	if _, err := c.ExecContext(ctx, "drop table if exists "+strings.Join(tables, ", ")); err == nil {
		return nil
	}
	for _, name := range slices.Backward(tables) {
		if _, err := c.ExecContext(ctx, "drop table if exists "+name); err != nil {
			return err
		}
	}
	return nil
}

// ask runs a statement and reads its rows, or puts the number of rows affected in Tag.
func ask(ctx context.Context, c *sql.Conn, text string, code func(error) string) sessions.Event {
	fail := func(err error) sessions.Event { return sessions.Event{Code: code(err), Error: err.Error()} }
	if countsRows(text) {
		result, err := c.ExecContext(ctx, text)
		if err != nil {
			return fail(err)
		}
		n, err := result.RowsAffected()
		if err != nil {
			return fail(err)
		}
		return sessions.Event{Tag: strconv.FormatInt(n, 10)}
	}
	rows, err := c.QueryContext(ctx, text)
	if err != nil {
		return fail(err)
	}
	defer rows.Close()
	var e sessions.Event
	if e.Columns, err = rows.Columns(); err != nil {
		return fail(err)
	}
	for rows.Next() {
		values := make([]any, len(e.Columns))
		to := make([]any, len(e.Columns))
		for i := range values {
			to[i] = &values[i]
		}
		if err := rows.Scan(to...); err != nil {
			return fail(err)
		}
		var row []string
		for _, v := range values {
			row = append(row, word(v))
		}
		e.Rows = append(e.Rows, row)
	}
	if err := rows.Err(); err != nil {
		return fail(err)
	}
	return e
}

// word is a value as it is shown here.
func word(v any) string {
	switch v := v.(type) {
	case nil:
		return "null"
	case bool:
		if v {
			return "t"
		}
		return "f"
	case []byte:
		return string(v)
	case time.Time:
		return strings.TrimSuffix(v.Format(time.DateTime), " 00:00:00")
	default:
		return fmt.Sprint(v)
	}
}
