package main

import (
	"context"
	"database/sql"
	"regexp"
	"strconv"
	"strings"

	"github.com/lib/pq"
)

func postgresWaiters(ctx context.Context, c *sql.Conn) ([]int64, error) {
	var ids pq.Int64Array
	err := c.QueryRowContext(ctx, "select array_agg(pid) from pg_locks where not granted").Scan(&ids)
	return ids, err
}

// innodbWaiters reads the monitor output, because information_schema.innodb_trx is a cache that is
// refreshed only after 100 ms without a read.
func innodbWaiters(ctx context.Context, c *sql.Conn) ([]int64, error) {
	var engine, name, status string
	err := c.QueryRowContext(ctx, "show engine innodb status").Scan(&engine, &name, &status)
	return parseInnoDBWaiters(status), err
}

var innodbWait = regexp.MustCompile(`(?m)^LOCK WAIT .*\n\w+ thread id (\d{1,18}),`)

func parseInnoDBWaiters(status string) []int64 {
	// The report of the latest deadlock comes earlier, and has the same format.
	_, current, _ := strings.Cut(status, "LIST OF TRANSACTIONS FOR EACH SESSION")
	var ids []int64
	for _, match := range innodbWait.FindAllStringSubmatch(current, -1) {
		id, _ := strconv.ParseInt(match[1], 10, 64)
		ids = append(ids, id)
	}
	return ids
}
