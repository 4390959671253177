package sqlgrammar

import (
	"strings"

	"github.com/pgplex/pgparser/nodes"
)

func (p *parser) statement() nodes.Node {
	switch with := p.with(); {
	case p.at("select", "("):
		return p.query(with)
	case p.at("insert", "replace"):
		return p.insert(with)
	case p.at("update"):
		return p.update(with)
	case p.at("delete"):
		return p.delete(with)
	case with != nil:
		p.fail()
	}
	switch {
	case p.at("begin", "start transaction"):
		return p.begin()
	case p.at("commit", "end", "rollback", "savepoint", "release"):
		return p.endOrSavepoint()
	case p.accept("create"):
		return p.create()
	case p.accept("alter table"):
		return p.alterTable()
	case p.accept("drop"):
		return p.drop()
	case p.accept("pragma"):
		return p.pragma()
	case !p.mysql:
	case p.accept("set"):
		return p.set()
	case p.accept("truncate table", "truncate"):
		return &nodes.TruncateStmt{Relations: list(p.table())}
	case p.accept("analyze table"):
		p.skipRest()
		return &nodes.VacuumStmt{}
	case p.accept("use"):
		return &Administrative{Command: "USE", Name: p.name()}
	case p.accept("unlock tables", "unlock table"):
		return &Administrative{Command: "UNLOCK TABLES"}
	case p.accept("lock tables", "lock table"):
		p.commaList(func() nodes.Node {
			p.table()
			p.expect("read local", "read", "write")
			return nil
		})
		return &Administrative{Command: "LOCK TABLES"}
	case p.at("delimiter"):
		p.refuse("DELIMITER outside the schema or setup")
	case p.peek().kind == end && p.peek().at > 0:
		return &Administrative{Command: "an empty statement"}
	}
	p.fail()
	return nil
}

func (p *parser) begin() nodes.Node {
	n := &nodes.TransactionStmt{Kind: nodes.TRANS_STMT_START}
	if p.expect("begin", "start transaction") == "begin" {
		n.Kind = nodes.TRANS_STMT_BEGIN
		p.Mode = p.oneOf("deferred", "immediate", "exclusive", "concurrent")
		p.accept("transaction", "work")
	}
	if !p.at(";") && p.peek().kind != end {
		n.Options = p.characteristics(p.Mode == "")
	}
	return n
}

// characteristics reads the modes of a transaction. It returns nil if the only mode is WITH CONSISTENT SNAPSHOT.
func (p *parser) characteristics(snapshot bool) *nodes.List {
	var modes []nodes.Node
	for more := true; more; more = p.accept(",") || p.at("isolation", "read", "with") {
		switch {
		case snapshot && p.accept("with consistent snapshot"):
			p.Mode = "snapshot"
		case p.accept("read only"):
			modes = append(modes, &nodes.DefElem{Defname: "transaction_read_only", Arg: integerConstant(1)})
		case p.accept("read write"):
			modes = append(modes, &nodes.DefElem{Defname: "transaction_read_only", Arg: integerConstant(0)})
		default:
			p.expect("isolation level")
			modes = append(modes, isolation(p.expect("read uncommitted", "read committed", "repeatable read", "serializable")))
		}
	}
	if modes == nil {
		return nil
	}
	return list(modes...)
}

func isolation(level string) nodes.Node {
	return &nodes.DefElem{Defname: "transaction_isolation", Arg: stringConstant(level)}
}

func (p *parser) endOrSavepoint() nodes.Node {
	switch p.take().text {
	case "savepoint":
		return &nodes.TransactionStmt{Kind: nodes.TRANS_STMT_SAVEPOINT, Savepoint: p.label()}
	case "release":
		p.accept("savepoint")
		return &nodes.TransactionStmt{Kind: nodes.TRANS_STMT_RELEASE, Savepoint: p.label()}
	case "rollback":
		if p.accept("work", "transaction"); p.accept("to savepoint", "to") {
			return &nodes.TransactionStmt{Kind: nodes.TRANS_STMT_ROLLBACK_TO, Savepoint: p.label()}
		}
		return p.completion(nodes.TRANS_STMT_ROLLBACK)
	}
	p.accept("work", "transaction")
	return p.completion(nodes.TRANS_STMT_COMMIT)
}

func (p *parser) completion(kind nodes.TransactionStmtKind) nodes.Node {
	n := &nodes.TransactionStmt{Kind: kind, Chain: p.oneOf("and chain", "and no chain") == "and chain"}
	p.accept("no release")
	p.refuseAny("COMMIT or ROLLBACK with ", "release")
	return n
}

func assignment(name, value string) *nodes.VariableSetStmt {
	return &nodes.VariableSetStmt{Name: name, Args: list(stringConstant(value))}
}

// pragma parses PRAGMA name = value into a SET statement. It renames busy_timeout to lock_timeout.
func (p *parser) pragma() nodes.Node {
	p.accept("main .")
	name := p.label()
	open := p.oneOf("=", "(")
	if open == "" {
		p.next--
		p.refuse("PRAGMA " + name + " without a value")
	}
	value := p.oneOf("-") + p.label()
	if open == "(" {
		p.expect(")")
	}
	if name == "busy_timeout" {
		name = "lock_timeout"
	}
	return assignment(name, value)
}

func (p *parser) set() nodes.Node {
	p.refuseAny("SET ", "global transaction", "statement", "password")
	if phrase := p.oneOf("session transaction", "transaction"); phrase != "" {
		if phrase != "transaction" {
			p.Mode = "session"
		}
		return &nodes.VariableSetStmt{Kind: nodes.VAR_SET_MULTI, Name: "TRANSACTION", Args: p.characteristics(false)}
	}
	nextOnly := p.at("@@") && p.ahead(2).text != "." // SET @@transaction_isolation affects only the next transaction
	all := &Settings{}
	for more := true; more; more = p.accept(",") {
		all.Items = append(all.Items, p.setting())
	}
	one := all.Items[0]
	switch {
	case len(all.Items) > 1 || one.Global || one.Copied || strings.HasPrefix(one.Name, "@"):
		return all
	case one.Value == "default":
		return &nodes.VariableSetStmt{Kind: nodes.VAR_SET_DEFAULT, Name: one.Name}
	case one.Name == "transaction_isolation" || one.Name == "tx_isolation":
		if !nextOnly {
			p.Mode = "session"
		}
		level := isolation(strings.ReplaceAll(one.Value, "-", " "))
		return &nodes.VariableSetStmt{Kind: nodes.VAR_SET_MULTI, Name: "TRANSACTION", Args: list(level)}
	}
	return assignment(one.Name, one.Value)
}

func (p *parser) setting() Setting {
	if p.accept("names", "character set", "charset") {
		s := Setting{Name: "names", Value: p.label()}
		if p.accept("collate") {
			p.label()
		}
		return s
	}
	s := p.variable()
	p.expect("=", ":=")
	switch k := p.peek().kind; {
	case p.at("@", "@@"):
		s.Value, s.Copied = p.variable().Name, true
	case k == text:
		s.Value = strings.ToLower(p.stringLiteral())
	case strings.HasPrefix(s.Name, "@"):
		p.expression()
	default:
		s.Value = p.label()
	}
	return s
}

func (p *parser) variable() Setting {
	if p.accept("@") {
		return Setting{Name: "@" + p.label()}
	}
	scopes := []string{"global", "session"}
	if p.accept("@@") {
		scopes = []string{"global .", "session .", "local ."}
	}
	global := strings.HasPrefix(p.oneOf(scopes...), "global")
	return Setting{Name: p.label(), Global: global}
}
