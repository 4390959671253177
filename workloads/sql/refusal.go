package sql

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/parser"

	"interleave/internal/sql/sqltext"
	"interleave/txnproto"
)

// An error is reported as the server's only if a real server would raise it too. If the statement
// may be valid there, the error becomes a refusal, which ends the run without a verdict.

const notSupported = " is not supported (see docs/sql.md)"

func refusal(at int, feature string) *Error {
	return &Error{Code: NotSupported, Text: feature + notSupported, At: at}
}

// isRefusal reports whether the error is the simulator's own, and not one that a server would raise.
func (e *Error) isRefusal() bool {
	return e.Code == LimitExceeded || e.Code == TooLarge || e.Code == NotSupported && !sqltext.IsServerMessage(e.Text)
}

func (e *Error) isUnparsed() bool { return strings.HasPrefix(e.Text, "syntax error") }

func concurrentDDL(s *execStatement) *Error {
	return errorf(NotSupported, "concurrent DDL (%s) is not supported: move it to the schema or setup statements", s.tag)
}

// otherCommands start statements of which the parser knows only some forms, or none.
var otherCommands = strings.Fields(`alter analyze attach call check checksum create deallocate declare delimiter desc
	describe detach do drop execute explain flush get grant handler help kill load lock merge optimize pragma prepare reindex
	rename repair reset revoke set show signal truncate unlock use vacuum with xa`)

// systemColumns includes the MySQL keywords that PostgreSQL's grammar reads as columns.
var systemColumns = strings.Fields(`ctid xmin xmax cmin cmax tableoid oid rowid _rowid _rowid_ utc_timestamp utc_date
	utc_time sql_no_cache sql_cache sql_calc_found_rows high_priority straight_join distinctrow`)

// reclassify replaces an error of Prepare with a refusal where a server may accept the statement.
func (d *frontDatabase) reclassify(t Source, err **Error) {
	e := *err
	if e == nil || d.log.incomplete && e.Code == UndefinedColumn { // perhaps a refused one
		return
	}
	t.Text = sqltext.Plain(t.Text)
	o := sqltext.OutlineOf(t.Text)
	at, feature := e.At, ""
	switch word := wordAt(t.Text, e.At); e.Code {
	case SyntaxError:
		if e.isUnparsed() {
			at, feature = d.unparsedFeature(t, o, e.At)
		}
	case UndefinedTable:
		if feature = d.otherRelation(word); word == "ignore" || word == "low_priority" {
			feature = "UPDATE " + strings.ToUpper(word)
		}
	case UndefinedColumn:
		if slices.Contains(systemColumns, word) {
			feature = "system column or keyword " + word
		} else if d.rules.ValuesReadColumns && o.Has("^ insert", "^ replace") && !strings.Contains(e.Text, "of relation") && d.Spelling(strings.Trim(word, "`"), false) != "" {
			feature = "reading column " + word + " in VALUES, or from the SELECT in ON DUPLICATE KEY UPDATE,"
		}
	case UndefinedFunction:
		if strings.Contains(e.Text, "text") && strings.Contains(e.Text, "interval") { // such a column holds text here
			feature = "an operator on an interval column"
		}
	case AmbiguousColumn:
		if o.Has("using (") {
			feature = "an unqualified column of JOIN … USING"
		}
	case InvalidText:
		if o.Has("generate_series (") {
			feature = "generate_series with a non-integer value"
		}
	case GroupingError:
		if o.Has("group by") && strings.HasPrefix(e.Text, "column") {
			feature = "an output expression that is neither an aggregate nor repeated exactly in GROUP BY"
		}
	default:
	}
	if feature == "" && d.env.rules.CaseInsensitiveNames && (e.Code == UndefinedTable || e.Code == UndefinedColumn) && d.env.parsed == nil {
		name := strings.Trim(wordAt(t.Text, e.At), `"`)
		if found := d.Spelling(name, e.Code == UndefinedTable); found != "" && !strings.Contains(e.Text, found) {
			feature = "in PostgreSQL syntax, the name " + found + " in another case"
		}
	}
	if feature != "" {
		*err = refusal(at, feature)
	}
}

// otherRelation describes a relation that a server may have, but that is not a table here, or returns "".
func (d *catalogDB) otherRelation(word string) string {
	switch {
	case strings.HasPrefix(word, "pg_"), strings.HasPrefix(word, "sqlite_"), word == "dual":
		return "system table " + word
	case d.declared.views[strings.Trim(word, "`\"")]:
		return "view " + word
	case d.sequence(word) != nil:
		return "reading sequence " + word + " as a table"
	default:
		return ""
	}
}

// wordAt returns the token at an offset in lower case, or "".
func wordAt(text string, at int) string {
	if at < 0 || at >= len(text) {
		return ""
	}
	return strings.ToLower(sqltext.Next(text[at:]).Text)
}

// unparsedFeature names the feature behind a syntax error at an offset, or returns "".
func (d *frontDatabase) unparsedFeature(t Source, o sqltext.Outline, failed int) (at int, feature string) {
	if feature := outOfScope(o); feature != "" {
		return 0, feature
	}
	verb, word := wordAt(t.Text, 0), wordAt(t.Text, failed)
	if word != "" && isWord(word[0]) && parsesAsAlias(t.Text, failed, len(word)) {
		return failed, "the keyword " + word + " as an alias without AS"
	}
	if feature := d.otherSyntax(t.Text); feature != "" {
		return failed, feature
	}
	switch {
	case o.Has("`") && d.rules.Syntax == sqltext.PostgreSQL:
		_, at := o.Find("`")
		return at, "an identifier in backticks"
	case o.Has(`\`):
		_, at := o.Find(`\`)
		return at, "psql meta-command " + sqltext.Excerpt(t.Text[at:])
	case o.Has("?"):
		return failed, "the parameter placeholder ?"
	case verb == "create" && o.Has("^ create table"): // never part of a run, and the error is more precise
		return 0, ""
	case slices.Contains(otherCommands, verb):
		return failed, `the statement "` + sqltext.Excerpt(t.Text) + `"`
	}
	return 0, ""
}

// parsesAsAlias reports whether AS before a word removes the syntax error there. PostgreSQL accepts
// most keywords as bare column aliases, but the parser does not.
func parsesAsAlias(text string, at, length int) bool {
	head := variables(text[:at] + "as " + text[at:min(at+length, len(text))])
	rest := text[min(at+length, len(text)):]
	_, err := parser.Parse(head + variables(rest) + " ")
	e, ok := errors.AsType[*parser.ParseError](err)
	return err == nil || ok && e.Position > len(head) && sqltext.OutlineOf(rest).Has("^ ,", "^ from")
}

// outOfScope names a feature that is deliberately not modelled, in any dialect's syntax.
func outOfScope(o sqltext.Outline) string {
	switch {
	case !o.Has("^ create", "^ alter"):
		return ""
	case o.Has("partition by", "partition of", "attach partition", "detach partition") && !o.Has("over"):
		return "table partitioning"
	case o.Has("^ create table", "^ alter", "^ create operator", "^ create cast", "^ create type"): // which only name a function
		return ""
	}
	if name, at := o.Find("create function", "replace function", "trigger", "function", "procedure"); at >= 0 {
		return "CREATE " + name[strings.LastIndexByte(name, ' ')+1:]
	}
	return ""
}

// unprepared returns the error of a statement that Prepare rejects under PostgreSQL's rules.
func unprepared(dialect execDialect, t Source, err *Error) *Error {
	if !dialect.ExecutionRules().ConvertsImplicitly {
		return err
	}
	d := dialect.Identity()
	o, word := sqltext.OutlineOf(t.Text), wordAt(t.Text, err.At)
	switch {
	case err.Text == sqltext.LockWithAggregate:
		return refusal(err.At, "a locking read with aggregates, GROUP BY or DISTINCT")
	case strings.HasPrefix(err.Text, missingFrom):
		return &Error{UndefinedColumn, err.Text, err.At}
	case err.Code == SyntaxError && (err.At != 0 || word == "" || !isWord(word[0])): // else an unknown command
		if near, ok := strings.CutPrefix(err.Text, "syntax error"); ok {
			return refusal(err.At, "under "+d.Name+", the syntax"+near)
		}
		return d.uncertain(err)
	case err.Code == UndefinedColumn && strings.HasPrefix(word, `"`):
		return refusal(err.At, "a string in double quotes")
	case err.Code == UndefinedColumn && o.Has("select") && o.Count(word) > 1: // perhaps an output alias
		return d.uncertain(err)
	}
	return err
}

// uncertain refuses a statement that fails in PostgreSQL, but may succeed in this dialect.
func (d dialectID) uncertain(err *Error) *Error {
	return refusal(err.At, "under "+d.Name+", a statement that needs an implicit conversion or fails ("+err.Text+")")
}

// dependsOnTyping reports whether an error follows from PostgreSQL's rules for types and names.
// MySQL and SQLite often convert the value or return null instead.
func (c Code) dependsOnTyping() bool {
	return len(c) == 5 && c != UndefinedParameter && (c[:2] == "21" || c[:2] == "22" || c[:2] == "42")
}

// refusals returns the refusals of the statement that was prepared last, in order of position. They
// include err, which may be nil, if that is a refusal.
func (d *frontDatabase) refusals(err *Error) []*Error {
	if err != nil && err.isRefusal() {
		d.log.refuse(err)
	}
	slices.SortStableFunc(d.log.refused, func(a, b *Error) int { return cmp.Compare(a.At, b.At) })
	return d.log.refused
}

// prepareFor is Prepare for a session of a dialect. It adds what that dialect would simulate wrongly to
// the statement's refusals. The statement is nil if there is an error.
func (d *frontDatabase) prepareFor(dialect frontDialect, t Source) (*execStatement, *Error) {
	s, err := d.Prepare(t)
	if err != nil {
		s = nil
	}
	for _, e := range dialect.Identity().refusals(&t, d.log.deviations) {
		d.log.refuse(e)
	}
	return s, err
}

// sessionError returns the error that a session would give for the text t without running it, or nil. s and
// err are the results of prepareFor. p and server are as for SetProtocol, but p may be nil.
func (d *frontDatabase) sessionError(t Source, s *execStatement, err *Error, dialect frontDialect, p *txnproto.Protocol, server frontDialect) *Error {
	switch {
	case s != nil && s.define != nil:
		return concurrentDDL(s)
	case s != nil:
		return s.namedLockRefusal(p, server)
	case err != nil && (!d.log.incomplete || err.isUnparsed()):
		return translate(dialect, unprepared(dialect, t, err))
	default:
		return nil
	}
}
