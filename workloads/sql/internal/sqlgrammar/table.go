package sqlgrammar

import (
	"strings"

	"github.com/pgplex/pgparser/nodes"
)

// create reads the rest of a CREATE statement.
func (p *parser) create() nodes.Node {
	switch {
	case p.accept("table"):
		return p.createTable()
	case p.at("index", "unique index"):
		return p.createIndex()
	case p.mysql && p.at("fulltext index", "spatial index"):
		p.Ignored = append(p.Ignored, "a "+p.take().text+" index")
		p.skipRest()
		return &Administrative{Command: "CREATE INDEX"}
	case p.mysql && p.accept("database", "schema"):
		return p.createDatabase()
	}
	p.accept("or replace")
	for p.accept("algorithm =", "definer =", "sql security") {
		if p.label(); p.accept("@") {
			p.label()
		}
	}
	p.refuseAny("CREATE ", "trigger", "function", "procedure", "event", "virtual table", "temporary", "temp")
	p.expect("view")
	p.accept("if not exists")
	view := &Administrative{Command: "CREATE VIEW", Name: p.table().Relname}
	p.skipRest()
	return view
}

// createDatabase reads the rest of CREATE DATABASE. The Name of the result is the database's default collation.
func (p *parser) createDatabase() nodes.Node {
	p.accept("if not exists")
	p.name()
	n := &Administrative{Command: "CREATE DATABASE"}
	for _, o := range p.tableOptions() {
		if o := o.(*nodes.DefElem); o.Defname == Collation {
			n.Name = o.Arg.(*nodes.String).Str
		}
	}
	return n
}

func (p *parser) drop() nodes.Node {
	if p.accept("view") || p.mysql && p.accept("database", "schema") {
		command := "DROP " + strings.ToUpper(p.tokens[p.next-1].text)
		p.skipRest()
		return &Administrative{Command: command}
	}
	p.expect("table")
	n := &nodes.DropStmt{RemoveType: int(nodes.OBJECT_TABLE), Missing_ok: p.accept("if exists")}
	n.Objects = p.commaList(func() nodes.Node {
		t := p.table()
		if t.Schemaname != "" {
			return path(t.Schemaname, t.Relname)
		}
		return path(t.Relname)
	})
	return n
}

func (p *parser) createTable() nodes.Node {
	n := &nodes.CreateStmt{IfNotExists: p.accept("if not exists"), Relation: p.table(), TableElts: list()}
	p.refuseAny("CREATE TABLE ", "like", "as", "select")
	p.expect("(")
	for more := true; more; more = p.accept(",") {
		if e := p.resuming(func() nodes.Node { return p.tableElement(n.Relation) }, nil); e != nil {
			n.TableElts.Items = append(n.TableElts.Items, e)
		}
	}
	p.expect(")")
	n.Options = list(p.tableOptions()...)
	p.refuseAny("CREATE TABLE ", "as", "select")
	return n
}

var storageOptions = strings.Fields(`avg_row_length checksum comment compression delay_key_write encryption key_block_size max_rows
	min_rows pack_keys page_checksum page_compressed row_format stats_auto_recalc stats_persistent stats_sample_pages tablespace`)

func (p *parser) tableOptions() (options []nodes.Node) {
	for {
		before := p.next
		if o := p.resuming(p.tableOption, nil); o != nil {
			options = append(options, o)
		}
		if p.next == before {
			return options
		}
		p.accept(",")
	}
}

// tableOption consumes a table option, if there is one. It returns nil if there is none, or if the simulator
// ignores the option.
func (p *parser) tableOption() nodes.Node {
	if !p.mysql {
		if p.oneOf("without rowid", "strict") == "without rowid" {
			return &nodes.DefElem{Defname: WithoutRowid}
		}
		return nil
	}
	p.accept("default")
	switch {
	case p.at("partition by"):
		p.refuse("table partitioning")
	case p.at("with system versioning"):
		p.refuse("a system-versioned table")
	case p.accept("engine =", "engine"):
		if engine := p.peek().text; !strings.EqualFold(engine, "innodb") {
			p.refuse("the storage engine " + strings.ToUpper(engine))
		}
		p.next++
	case p.accept("auto_increment =", "auto_increment"):
		return &nodes.DefElem{Defname: AutoIncrement, Arg: &nodes.Integer{Ival: p.integer()}}
	case p.accept(storageOptions...):
		p.accept("=")
		p.label()
	default:
		return p.collation()
	}
	return nil
}

// collation reads a character set or a collation, or returns nil.
func (p *parser) collation() nodes.Node {
	phrase := p.oneOf("character set", "charset", "collate")
	if phrase == "" {
		return nil
	}
	p.accept("=")
	name := p.label()
	if phrase != "collate" && name != "binary" {
		name += "_general_ci"
	}
	return &nodes.DefElem{Defname: Collation, Arg: &nodes.String{Str: name}}
}

// tableElement reads a column, a constraint or an index. It returns nil for an ignored index.
func (p *parser) tableElement(table *nodes.RangeVar) nodes.Node {
	name := ""
	constraint := p.accept("constraint")
	if constraint && !p.at("primary", "unique", "foreign", "check") {
		name = p.name()
	}
	switch {
	case p.accept("primary key"):
		_, columns := p.key(true)
		return &nodes.Constraint{Contype: nodes.CONSTR_PRIMARY, Conname: name, Keys: p.plainColumns(columns)}
	case p.accept("unique key", "unique index", "unique"):
		own, columns := p.key(true)
		if own != "" {
			name = own
		}
		return &nodes.IndexStmt{Idxname: name, Relation: table, IndexParams: columns, Unique: true, Isconstraint: true}
	case p.accept("foreign key"):
		k := &nodes.Constraint{Conname: name}
		if !p.at("(") {
			k.Indexname = p.name()
		}
		k.FkAttrs = p.nameList()
		return p.references(k)
	case p.at("check"):
		return p.check(name)
	case constraint:
		p.fail()
	case p.mysql && p.accept("key", "index"):
		name, columns := p.key(false)
		return &nodes.IndexStmt{Idxname: name, Relation: table, IndexParams: columns}
	case p.mysql && p.at("fulltext", "spatial"):
		p.Ignored = append(p.Ignored, "a "+p.take().text+" index")
		p.accept("key", "index")
		p.key(false)
		return nil
	}
	return p.columnDefinition()
}

// key reads the optional name, the columns and the options of an inline index.
func (p *parser) key(unique bool) (name string, columns *nodes.List) {
	if p.mysql && !p.at("(", "using") {
		name = p.name()
	}
	p.indexOptions()
	columns = p.parenthesized(p.keyPart)
	p.indexOptions()
	if unique {
		p.noConflictClause()
	}
	return name, columns
}

func (p *parser) noConflictClause() {
	if !p.accept("on conflict abort") && p.at("on conflict") {
		p.refuse("ON CONFLICT in a constraint")
	}
}

func (p *parser) plainColumns(parts *nodes.List) *nodes.List {
	names := list()
	for _, part := range parts.Items {
		e := part.(*nodes.IndexElem)
		if e.Expr != nil || e.Opclassopts != nil || e.Collation != nil {
			p.next--
			p.refuse("a primary key on a column prefix, a collation or an expression")
		}
		if e.Ordering == nodes.SORTBY_DESC {
			p.Ignored = append(p.Ignored, "DESC in a primary key")
		}
		names.Items = append(names.Items, &nodes.String{Str: e.Name})
	}
	return names
}

// keyPart reads a column of an index. A prefix length is the only item of Opclassopts.
func (p *parser) keyPart() nodes.Node {
	e := &nodes.IndexElem{}
	if next := p.ahead(1); p.at("(") || !p.mysql && next.kind == symbol && next.text != "," && next.text != ")" {
		e.Expr = p.expression()
	} else if e.Name = p.name(); p.accept("(") {
		e.Opclassopts = list(&nodes.Integer{Ival: p.integer()})
		p.expect(")")
	}
	if p.accept("collate") {
		e.Collation = path(p.label())
	}
	e.Ordering = p.direction()
	p.refuseAny("a table constraint with ", "autoincrement")
	return e
}

func (p *parser) indexOptions() {
	for p.mysql {
		p.refuseAny("an index that is ", "invisible", "ignored")
		if p.accept("comment", "key_block_size =", "key_block_size", "with parser", "algorithm =", "lock =") {
			p.label()
		} else if !p.accept("using btree", "using hash", "visible", "not ignored") { // InnoDB builds a B-tree for HASH
			return
		}
	}
}

func (p *parser) createIndex() nodes.Node {
	n := &nodes.IndexStmt{Unique: p.accept("unique")}
	p.expect("index")
	n.IfNotExists, n.Idxname = p.accept("if not exists"), p.name()
	p.indexOptions()
	p.expect("on")
	n.Relation = p.table()
	n.IndexParams = p.parenthesized(p.keyPart)
	p.indexOptions()
	n.WhereClause = p.where()
	return n
}

func (p *parser) check(name string) nodes.Node {
	p.expect("check (")
	k := &nodes.Constraint{Contype: nodes.CONSTR_CHECK, Conname: name, RawExpr: p.expression()}
	p.expect(")")
	p.refuseAny("a check constraint that is ", "not enforced")
	p.accept("enforced")
	return k
}

// actions maps each referential action to its code in PostgreSQL's syntax tree.
var actions = map[string]byte{"no action": 'a', "restrict": 'r', "cascade": 'c', "set null": 'n', "set default": 'd'}

func (p *parser) references(k *nodes.Constraint) nodes.Node {
	p.expect("references")
	k.Contype, k.Pktable = nodes.CONSTR_FOREIGN, p.table()
	if p.at("(") {
		k.PkAttrs = p.nameList()
	}
	action := func() byte { return actions[p.expect("no action", "restrict", "cascade", "set null", "set default")] }
	for {
		switch {
		case p.accept("on delete"):
			k.FkDelaction = action()
		case p.accept("on update"):
			k.FkUpdaction = action()
		case p.accept("deferrable initially deferred"):
			k.Deferrable, k.Initdeferred = true, true
		case !p.accept("match simple", "not deferrable", "deferrable", "initially immediate"):
			return k
		}
	}
}

func (p *parser) alterTable() nodes.Node {
	n := &nodes.AlterTableStmt{Relation: p.table(), ObjType: int(nodes.OBJECT_TABLE), Cmds: list()}
	if p.accept("disable keys", "enable keys") { // InnoDB ignores both
		return &Administrative{Command: "ALTER TABLE"}
	}
	add := func(kind nodes.AlterTableType, def nodes.Node) {
		if def != nil {
			n.Cmds.Items = append(n.Cmds.Items, &nodes.AlterTableCmd{Subtype: int(kind), Def: def})
		}
	}
	for more := true; more; more = p.accept(",") {
		switch before := p.next; {
		case p.accept("add column", "add"):
			switch e := p.tableElement(n.Relation); e.(type) {
			case *nodes.ColumnDef:
				add(nodes.AT_AddColumn, e)
			case *nodes.IndexStmt:
				add(nodes.AT_AddIndex, e)
			default:
				add(nodes.AT_AddConstraint, e)
			}
		case p.mysql && p.accept("modify column", "modify"):
			add(nodes.AT_AlterColumnType, p.columnDefinition())
		case p.mysql && p.accept("algorithm =", "lock ="):
			p.label()
		default:
			p.refuseAny("ALTER TABLE ", "change", "convert", "rename", "drop index", "drop key", "drop primary key", "drop foreign key")
			if add(nodes.AT_SetRelOptions, p.tableOption()); p.next == before {
				p.fail()
			}
		}
		p.refuseAny("placing a column with ", "first", "after")
	}
	return n
}
