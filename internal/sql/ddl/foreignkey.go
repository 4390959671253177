package ddl

import (
	"cmp"
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/ast"
	"interleave/internal/sql/catalog"
	"interleave/internal/sql/diag"
)

// refer adds a foreign key. While checks are off, and in SQLite if the parent does not exist yet, it
// takes effect later and existing rows are not validated.
func (c *Compiler) refer(t *catalog.Table, k *nodes.Constraint, at int, name func(string) string) {
	d := c.DB
	if !d.Declared.Unchecked && (!c.rules.BindsForeignKeysLate || d.Table(k.Pktable.Relname) != nil) {
		c.addReference(t, k, at, name)
		return
	}
	k.SkipValidation = true
	d.Declared.Pending = append(d.Declared.Pending, func() {
		if d.Table(t.Name) == t {
			c.addReference(t, k, at, name)
		}
	})
}

func (c *Compiler) addReference(t *catalog.Table, k *nodes.Constraint, at int, name func(string) string) {
	f := &catalog.Reference{From: t, To: c.lookup.TableNamed(k.Pktable)}
	f.Columns = []int{at}
	if at < 0 {
		f.Columns = c.lookup.ColumnsNamed(t, ast.Names(k.FkAttrs))
	}
	f.Name = name("_fkey")
	if at < 0 && k.Conname == "" {
		f.Name = t.Name + "_" + t.Columns[f.Columns[0]].Name + "_fkey"
	}
	to := f.To.Key.Columns
	if k.PkAttrs != nil {
		to = c.lookup.ColumnsNamed(f.To, ast.Names(k.PkAttrs))
	}
	for _, x := range append([]*catalog.Index{&f.To.Key}, f.To.Indexes...) {
		if x.Unique && x.Where == nil && slices.Equal(x.Columns, to) && len(to) > 0 {
			f.Index = x
			break
		}
	}
	c.RefuseIf(f.Index == nil && c.rules.AllowsNonUniqueParents, f.To.Name, "a foreign key to columns that are not a unique key")
	if f.Index == nil || len(to) != len(f.Columns) {
		c.Fail(diag.InvalidForeignKey, f.To.Name, "there is no unique constraint matching given keys for referenced table %q", f.To.Name)
	}
	c.referenceOptions(f, k)
	if !k.SkipValidation {
		c.validateReference(f)
	}
	f.Resume(c.DB.Catalog)
}

func (c *Compiler) referenceOptions(f *catalog.Reference, k *nodes.Constraint) {
	switch {
	case k.FkMatchtype == 'p':
		c.Beyond("match", "MATCH PARTIAL")
	case k.FkDelsetcols.Len() > 0:
		c.Beyond("set", "ON DELETE SET with a column list")
	}
	f.OnDelete, f.OnUpdate = cmp.Or(catalog.Action(k.FkDelaction), catalog.NoAction), cmp.Or(catalog.Action(k.FkUpdaction), catalog.NoAction)
	f.Deferred = k.Initdeferred
}
