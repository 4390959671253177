package main

import (
	"context"
	"database/sql"
	"encoding/json"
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

// mysqlWaiters avoids the monitor output, in which MySQL 9.6 omits some waiting transactions.
func mysqlWaiters(ctx context.Context, c *sql.Conn) ([]int64, error) {
	var list []byte
	err := c.QueryRowContext(ctx, `select coalesce(json_arrayagg(processlist_id), '[]')
		from performance_schema.data_lock_waits
		join performance_schema.threads on thread_id = requesting_thread_id`).Scan(&list)
	if err != nil {
		return nil, err
	}
	var ids []int64
	err = json.Unmarshal(list, &ids)
	return ids, err
}

// mariadbWaiters reads the monitor output, because information_schema.innodb_trx is a cache that is
// refreshed only after 100 ms without a read.
func mariadbWaiters(ctx context.Context, c *sql.Conn) ([]int64, error) {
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
