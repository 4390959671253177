package main

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// generator draws transactions of two or three people on a small table.
type generator struct {
	*rand.Rand
	system string
	value  int // the next one to write, so that each is known by its value
	ranges bool
	fixed  bool   // the rows that are there stay: neither inserts nor deletes
	saved  []bool // by session: it has a savepoint
}

// generate returns a random script for a system.
func generate(system string, seed, at uint64) string {
	if system == "mysql" {
		system = "mariadb" // the same syntax
	}
	g := &generator{Rand: rand.New(rand.NewPCG(seed, at)), system: system, value: 100}
	var out strings.Builder
	out.WriteString("create table t (k int primary key, v int not null);\ninsert into t values (1, 10), (2, 20), (3, 30), (5, 50);\n\n")
	begin := g.begin()
	left := make([]int, 2+g.IntN(2)) // statements of each that are still to come, its end included
	g.saved = make([]bool, len(left))
	sum := 0
	for i := range left {
		fmt.Fprintf(&out, "%c: %s\n", 'A'+i, begin)
		left[i] = 2 + g.IntN(3)
		sum += left[i]
	}
	for ; sum > 0; sum-- {
		i := g.IntN(len(left))
		for left[i] == 0 {
			i = (i + 1) % len(left)
		}
		left[i]--
		fmt.Fprintf(&out, "%c: %s;\n", 'A'+i, g.statement(i, left[i] == 0))
	}
	return out.String()
}

// begin draws how all transactions of a script begin. Left out are known differences. PostgreSQL's
// serializable level remembers ranges by the page of the index, and these tables have one page.
// MariaDB finds rows in a range that are deleted and not yet purged, and at read committed those
// that others are about to insert.
func (g *generator) begin() string {
	levels := []string{"read committed", "repeatable read", "serializable"}
	level := levels[g.IntN(len(levels))]
	g.ranges = true
	switch g.system {
	case "postgres":
		g.ranges = level != "serializable"
		return "begin isolation level " + level + ";"
	case "mariadb":
		g.fixed = level != "repeatable read"
		return "set session transaction isolation level " + level + "; begin;"
	default:
		return "begin" + []string{"", "", "", " immediate"}[g.IntN(4)] + ";"
	}
}

func (g *generator) statement(session int, last bool) string {
	if last {
		return []string{"commit", "commit", "commit", "rollback"}[g.IntN(4)]
	}
	g.value++
	one := fmt.Sprintf("where k = %d", 1+g.IntN(3))
	low := 1 + g.IntN(4)
	some := fmt.Sprintf("where k >= %d and k < %d", low, low+2)
	if g.system == "mariadb" { // which locks the row behind a range, too, if there is one
		some = fmt.Sprintf("where k >= %d", low)
	}
	locks := map[string][]string{
		"postgres": {" for update", " for no key update", " for share", " for key share", " for update nowait", " for update skip locked"},
		"mariadb":  {" for update", " lock in share mode", " for update nowait", " for update skip locked"},
		"sqlite":   {""},
	}[g.system]
	switch n := g.IntN(16); {
	case n < 4:
		return "select v from t " + one
	case n < 8:
		return fmt.Sprintf("update t set v = %d %s", g.value, one)
	case n == 8:
		return fmt.Sprintf("update t set v = v + 1000 %s", one)
	case n < 11:
		return "select v from t " + one + locks[g.IntN(len(locks))]
	case n == 11 && !g.saved[session]:
		g.saved[session] = true
		return "savepoint p"
	case n == 11:
		return "rollback to savepoint p"
	case !g.ranges:
		return fmt.Sprintf("update t set v = %d %s", g.value, one)
	case n == 12 && g.system == "mariadb" && g.IntN(2) == 0:
		return "select k, v from t " + some + " order by k limit 1" + locks[g.IntN(len(locks))]
	case n == 12:
		return "select k, v from t " + some + " order by k"
	case n == 13:
		return fmt.Sprintf("update t set v = %d %s", g.value, some)
	case g.fixed:
		return fmt.Sprintf("update t set v = v + 1000 %s", some)
	case n == 14:
		return fmt.Sprintf("insert into t values (%d, %d)", 3+g.IntN(4), g.value)
	default:
		return "delete from t " + one
	}
}
