package frontend

import (
	"cmp"
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/sqltext"
)

// otherCommands lists the first words of the statements that the parser supports only partly or not at all.
var otherCommands = strings.Fields(`alter analyze attach call check checksum create deallocate declare delimiter desc
	describe detach do drop execute explain flush get grant handler help kill load lock merge optimize pragma prepare reindex
	rename repair reset revoke set show signal truncate unlock use vacuum with xa`)

// systemColumns lists the servers' system columns, and the MySQL keywords that PostgreSQL's grammar reads as
// column names.
var systemColumns = strings.Fields(`ctid xmin xmax cmin cmax tableoid oid rowid _rowid _rowid_ utc_timestamp utc_date
	utc_time sql_no_cache sql_cache sql_calc_found_rows high_priority straight_join distinctrow`)

// reclassify replaces an error of Prepare with a refusal where a server may accept the statement.
func (d *Database) reclassify(t diag.Source, err **diag.Error) {
	e := *err
	if e == nil || d.log.Incomplete && e.Code == diag.UndefinedColumn { // the column's definition may have been refused
		return
	}
	t.Text = sqltext.Plain(t.Text)
	o := sqltext.OutlineOf(t.Text)
	feature := ""
	switch word := diag.WordAt(t.Text, e.At); e.Code {
	case diag.SyntaxError:
		if diag.CauseOf(e) == diag.Unparsed {
			*err = cmp.Or(d.refuseUnparsed(t, o, e.At), e)
		}
	case diag.UndefinedTable:
		if feature = d.DescribeNonTable(word); word == "ignore" || word == "low_priority" {
			feature = "UPDATE " + strings.ToUpper(word)
		}
	case diag.UndefinedColumn:
		if slices.Contains(systemColumns, word) {
			feature = "system column or keyword " + word
		} else if d.rules.ValuesReadColumns && o.Has("^ insert", "^ replace") && diag.CauseOf(e) != diag.UnknownTableColumn &&
			d.Spelling(strings.Trim(word, "`"), false) != "" {
			feature = "reading column " + word + " in VALUES, or from the SELECT in ON DUPLICATE KEY UPDATE,"
		}
	case diag.UndefinedFunction:
		if diag.CauseOf(e) == diag.TextWithInterval { // an interval column is represented as text
			feature = "an operator on an interval column"
		}
	case diag.AmbiguousColumn:
		if o.Has("using (") {
			feature = "an unqualified column of JOIN … USING"
		}
	case diag.InvalidText:
		if o.Has("generate_series (") {
			feature = "generate_series with a non-integer value"
		}
	case diag.GroupingError:
		if o.Has("group by") && diag.CauseOf(e) == diag.UngroupedColumn {
			feature = "an output expression that is neither an aggregate nor repeated exactly in GROUP BY"
		}
	default:
	}
	if feature == "" && d.env.Rules.CaseInsensitiveNames && (e.Code == diag.UndefinedTable || e.Code == diag.UndefinedColumn) && d.env.Parsed == nil {
		name := strings.Trim(diag.WordAt(t.Text, e.At), `"`)
		if found := d.Spelling(name, e.Code == diag.UndefinedTable); found != "" && !strings.Contains(e.Text, found) {
			feature = "in PostgreSQL syntax, the name " + found + " in another case"
		}
	}
	if feature != "" {
		*err = diag.Refusal(e.At, feature)
	}
}

// refuseUnparsed returns a refusal if an unsupported feature explains the syntax error at offset failed. Otherwise
// it returns nil.
func (d *Database) refuseUnparsed(t diag.Source, o sqltext.Outline, failed int) *diag.Error {
	if feature := plan.OutOfScope(o); feature != "" {
		return diag.Refusal(0, feature)
	}
	verb, word := diag.WordAt(t.Text, 0), diag.WordAt(t.Text, failed)
	if word != "" && diag.IsWordByte(word[0]) && ast.ParsesAsAlias(t.Text, failed, len(word)) {
		return diag.Refusal(failed, "the keyword "+word+" as an alias without AS")
	}
	if feature := d.otherSyntax(t.Text); feature != "" {
		refusal := diag.Refusal(failed, feature)
		refusal.OtherDialect = true
		return refusal
	}
	switch {
	case o.Has("`") && d.rules.Syntax == sqltext.PostgreSQL:
		_, at := o.Find("`")
		return diag.Refusal(at, "an identifier in backticks")
	case o.Has(`\`):
		_, at := o.Find(`\`)
		return diag.Refusal(at, "psql meta-command "+sqltext.Excerpt(t.Text[at:]))
	case o.Has("?"):
		return diag.Refusal(failed, "the parameter placeholder ?")
	case verb == "create" && o.Has("^ create table"): // CREATE TABLE is never part of a run, and its syntax error is more precise
		return nil
	case slices.Contains(otherCommands, verb):
		return diag.Refusal(failed, `the statement "`+sqltext.Excerpt(t.Text)+`"`)
	}
	return nil
}

// Refusals returns the refusals of the most recently prepared statement, in order of position. If err is a
// refusal, it is included. err may be nil.
func (d *Database) Refusals(err *diag.Error) []*diag.Error {
	if err != nil && diag.IsRefusal(err) {
		d.log.Refuse(err)
	}
	slices.SortStableFunc(d.log.Refused, func(a, b *diag.Error) int { return cmp.Compare(a.At, b.At) })
	return d.log.Refused
}

// PrepareFor is Prepare for a session in the given dialect. It also records a refusal for each feature that would
// be simulated wrongly in that dialect. The statement is nil if there is an error.
func (d *Database) PrepareFor(dialect Dialect, t diag.Source) (*exec.Statement, *diag.Error) {
	s, err := d.Prepare(t)
	if err != nil {
		s = nil
	}
	for _, e := range dialect.Identity().Refusals(&t, d.log.Deviations) {
		d.log.Refuse(e)
	}
	return s, err
}

// SessionError returns the error that a session would give for the text t without running it, or nil. s and
// err are the results of PrepareFor. p and server are as for SetProtocol, but p may be nil.
func (d *Database) SessionError(t diag.Source, s *exec.Statement, err *diag.Error, dialect Dialect, p *txnproto.Protocol, server Dialect) *diag.Error {
	switch {
	case s != nil && s.Define != nil:
		return exec.ConcurrentDDL(s)
	case s != nil:
		return s.NamedLockRefusal(p, server)
	case err != nil && (!d.log.Incomplete || diag.CauseOf(err) == diag.Unparsed):
		return exec.Translate(dialect, exec.PrepareError(dialect, t, err))
	default:
		return nil
	}
}

// NoteRefused records that a statement of the schema was refused, so that the errors that follow from it are
// not reported.
func (d *Database) NoteRefused(t diag.Source) {
	d.log.Incomplete = true
	if words := strings.Fields(strings.ToLower(sqltext.Excerpt(t.Text))); len(words) > 2 && words[0] == "create" && (words[1] == "domain" || words[1] == "type") {
		catalog.Put(&d.Declared.RefusedTypes, strings.Trim(words[2][strings.LastIndexByte(words[2], '.')+1:], `"`), true)
	}
}
