package ddl

import (
	"cmp"
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
)

// declareForeignKey adds a foreign key. The key is postponed if foreign-key checks are off or, in SQLite, if the
// parent table does not exist yet. A postponed key is not validated against existing rows.
func (c *Compiler) declareForeignKey(t *catalog.Table, k *nodes.Constraint, at int, name func(string) string) {
	d := c.DB
	if !d.Declared.ForeignKeysOff && (!c.rules.BindsForeignKeysLate || d.Table(k.Pktable.Relname) != nil) {
		c.addForeignKey(t, k, at, name)
		return
	}
	k.SkipValidation = true
	d.Declared.PendingForeignKeys = append(d.Declared.PendingForeignKeys, func() {
		if d.Table(t.Name) == t {
			c.addForeignKey(t, k, at, name)
		}
	})
}

func (c *Compiler) addForeignKey(t *catalog.Table, k *nodes.Constraint, at int, name func(string) string) {
	f := &catalog.ForeignKey{Child: t, Parent: c.lookup.Table(k.Pktable)}
	f.Columns = []int{at}
	if at < 0 {
		f.Columns = c.lookup.Columns(t, ast.Names(k.FkAttrs))
	}
	f.Name = name("_fkey")
	if at < 0 && k.Conname == "" {
		f.Name = t.Name + "_" + t.Columns[f.Columns[0]].Name + "_fkey"
	}
	to := f.Parent.Key.Columns
	if k.PkAttrs != nil {
		to = c.lookup.Columns(f.Parent, ast.Names(k.PkAttrs))
	}
	for _, x := range append([]*catalog.Index{&f.Parent.Key}, f.Parent.Indexes...) {
		if x.Unique && x.Where == nil && slices.Equal(x.Columns, to) && len(to) > 0 {
			f.Index = x
			break
		}
	}
	c.RefuseIf(f.Index == nil && c.rules.AllowsNonUniqueParents, f.Parent.Name, "a foreign key to columns that are not a unique key")
	if f.Index == nil || len(to) != len(f.Columns) {
		c.Fail(diag.InvalidForeignKey, f.Parent.Name, "there is no unique constraint matching given keys for referenced table %q", f.Parent.Name)
	}
	c.foreignKeyOptions(f, k)
	if !k.SkipValidation {
		c.validateForeignKey(f)
	}
	f.Resume(c.DB.Catalog)
}

func (c *Compiler) foreignKeyOptions(f *catalog.ForeignKey, k *nodes.Constraint) {
	switch {
	case k.FkMatchtype == 'p':
		c.Unsupported("match", "MATCH PARTIAL")
	case k.FkDelsetcols.Len() > 0:
		c.Unsupported("set", "ON DELETE SET with a column list")
	}
	f.OnDelete, f.OnUpdate = cmp.Or(catalog.Action(k.FkDelaction), catalog.NoAction), cmp.Or(catalog.Action(k.FkUpdaction), catalog.NoAction)
	f.Deferrable, f.Deferred = k.Deferrable || k.Initdeferred, k.Initdeferred
}
