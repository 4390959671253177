package innodbserver

import (
	"slices"
	"strconv"
	"strings"

	"interleave/workloads/sql/sqltext"
)

// syntax lists the constructs that the simulator accepts but that only one of MySQL 8.4 and MariaDB 10.11 accepts.
// Each was tested on both servers. In a pattern, ^ matches the start of the statement, * any one token, and … any
// number of tokens. A pattern that starts with ^ does not look inside parentheses.
var syntax = []struct {
	server, name string
	patterns     []string
}{
	{mysql8, "FOR SHARE", []string{"for share"}},
	{mysql8, "FOR UPDATE OF", []string{"for update of"}},
	{mysql8, "a row alias in INSERT", []string{"^ insert … values … as * on", "^ insert … value … as * on", "^ insert … set … as * on", "^ insert … values … as * ( ) on"}},
	{mysql8, "VALUES ROW", []string{"values row ("}},
	{mysql8, "WITH before UPDATE or DELETE", []string{"^ with … ) update", "^ with … ) delete"}},
	{mysql8, "a table alias in DELETE", []string{"^ delete from * as", "^ delete from * * where"}},
	{mysql8, "the variable transaction_isolation", []string{"^ set … transaction_isolation"}},
	{mysql8, "the variable gtid_purged", []string{"^ set … gtid_purged"}},
	{mysql8, "a cast to JSON or REAL", []string{"as json )", "as real )"}},
	{mysql8, "the option ENCRYPTION", []string{"^ create … encryption ="}},
	{mysql8, "the option COMPRESSION", []string{"^ create … compression ="}},
	{mysql8, "COLUMN_FORMAT", []string{"column_format fixed", "column_format dynamic", "column_format default"}},
	{mysql8, "a column's STORAGE", []string{"storage disk", "storage memory"}},
	{mysql8, "a VISIBLE column", []string{"null visible", "int visible"}},
	{mysql8, "CHECK … ENFORCED", []string{") enforced ,", ") enforced )"}},
	{mysql8, "an index on an expression", []string{"key ( (", "key * ( (", "index ( (", "index * ( (", "index * on * ( ("}},

	{mariadb, "LOCK IN SHARE MODE with NOWAIT or SKIP LOCKED", []string{"share mode nowait", "share mode skip"}},
	{mariadb, "RETURNING", []string{"^ insert … returning", "^ replace … returning", "^ delete … returning"}},
	{mariadb, "the function VALUE", []string{"duplicate key update … value ("}},
	{mariadb, "FETCH FIRST", []string{"fetch first", "fetch next"}},
	{mariadb, "SQL_CACHE", []string{"select sql_cache"}},
	{mariadb, "the variable tx_isolation", []string{"^ set … tx_isolation"}},
	{mariadb, "a cast to INTEGER or VARCHAR", []string{"as int )", "as integer )", "as varchar ("}},
	{mariadb, "a sequence", []string{"^ create sequence"}},
	{mariadb, "the type UUID", []string{"uuid not null", "uuid primary key", "uuid default"}},
	{mariadb, "DEFAULT UUID() without parentheses", []string{"default uuid ("}},
	{mariadb, "a PAGE option", []string{"^ create … page_checksum", "^ create … page_compressed"}},
	{mariadb, "an index that is NOT IGNORED", []string{") not ignored"}},
	{mariadb, "IF NOT EXISTS for an index or column", []string{"index if not exists", "column if not exists"}},
}

// AddStatement records any syntax or collation in the statement that only one of the servers supports.
func (e *Evidence) AddStatement(text string) {
	all, outer := words(text)
	for _, s := range syntax {
		if slices.ContainsFunc(s.patterns, func(p string) bool { return occurs(p, all, outer) }) {
			e.add(mark{s.name, s.server, bySyntax})
		}
	}
	for i, word := range all[1:] {
		if all[i] != "collate" && !(all[i] == "=" && all[i-1] == "collate") {
			continue
		}
		switch name := strings.Trim(word, "`'\""); {
		case strings.ContainsFunc(name, func(r rune) bool { return r < '0' || r > 'z' }):
		case strings.Contains(name, "_0900_"):
			e.add(mark{"collation " + name, mysql8, byCollation})
		case strings.Contains(name, "uca1400_"), strings.Contains(name, "_nopad_"):
			e.add(mark{"collation " + name, mariadb, byCollation})
		}
	}
}

// maxWords bounds the work for the INSERT statements of a dump.
const maxWords = 10_000

// words returns up to maxWords tokens of a statement in lower case, starting with the marker ^. all has every
// token, and outer omits the tokens inside parentheses.
func words(text string) (all, outer []string) {
	all, outer = []string{"^"}, []string{"^"}
	depth := 0
	for _, t := range sqltext.MySQL.Tokens(text) {
		if len(all) == maxWords {
			break
		}
		if t.Blank() || t.Executable() {
			continue
		}
		word := strings.ToLower(t.Text)
		if all = append(all, word); word == ")" {
			depth--
		}
		if depth == 0 {
			outer = append(outer, word)
		}
		if word == "(" {
			depth++
		}
	}
	return all, outer
}

// occurs reports whether a pattern matches. The pattern is split at each … into runs of tokens, and each run is
// matched at its earliest position, without backtracking.
func occurs(pattern string, words, outer []string) bool {
	if pattern[0] == '^' {
		words = outer
	}
	for run := range strings.SplitSeq(pattern, " … ") {
		n := -1
		for len(words) > 0 && n < 0 {
			n = prefixLength(run, words)
			words = words[max(n, 1):]
		}
		if n < 0 {
			return false
		}
	}
	return true
}

// prefixLength returns how many words a run of a pattern matches at the start of words, or -1.
func prefixLength(run string, words []string) (n int) {
	if run[0] != '*' && run[0] != words[0][0] {
		return -1
	}
	for want := range strings.SplitSeq(run, " ") {
		if n == len(words) || want != "*" && want != words[n] {
			return -1
		}
		n++
	}
	return n
}

// AddHeader looks for the comments in which dump tools record their own version and the server's.
func (e *Evidence) AddHeader(text string) {
	for line := range strings.Lines(text[:min(len(text), 1<<16)]) {
		line = strings.ToLower(strings.TrimSpace(line))
		if version, ok := strings.CutPrefix(line, "-- server version"); ok {
			e.addVersion(version, byServerVersion)
		} else if strings.HasPrefix(line, "-- mysql dump") || strings.HasPrefix(line, "-- mariadb dump") {
			_, version, _ = strings.Cut(line, "distrib")
			e.addVersion(version, byDumpTool)
		}
	}
}

func (e *Evidence) addVersion(text string, s strength) {
	if s == byServerVersion { // either tool can dump either server
		for _, m := range []*mark{&e.mysql, &e.mariadb} {
			if m.strength == byDumpTool {
				*m = mark{}
			}
		}
	}
	first, rest, _ := strings.Cut(strings.TrimLeft(text, ": \t"), ".")
	second, _, _ := strings.Cut(rest, ".")
	major, _ := strconv.Atoi(first)
	switch minor, err := strconv.Atoi(second); {
	case strings.Contains(text, "mariadb"):
		e.add(mark{"a MariaDB dump header", mariadb, s})
	case err != nil || major < 5 || major > 9:
	case major == 9 && minor >= 6:
		e.add(mark{"a MySQL 9." + strconv.Itoa(minor) + " dump header", mysql9, s})
	default:
		e.add(mark{"a MySQL " + strconv.Itoa(major) + "." + strconv.Itoa(minor) + " dump header", mysql8, s})
	}
}
