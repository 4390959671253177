package ast

import (
	"fmt"
	"reflect"

	"github.com/pgplex/pgparser/nodes"
)

// Walk calls visit for every node of a parse tree, parents first. The parser has no visitor.
func Walk(n nodes.Node, visit func(nodes.Node)) {
	switch n := n.(type) {
	case nil, *nodes.A_Const, *nodes.String:
	case *nodes.List:
		for _, item := range Items(n) {
			Walk(item, visit)
		}
	default:
		v := reflect.Indirect(reflect.ValueOf(n))
		if v.Kind() != reflect.Struct {
			return
		}
		visit(n)
		for i := range v.NumField() {
			if f := v.Field(i); (f.Kind() == reflect.Pointer || f.Kind() == reflect.Interface) && !f.IsNil() {
				child, _ := f.Interface().(nodes.Node)
				Walk(child, visit)
			}
		}
	}
}

// Items returns the items of a list, which may be nil.
func Items(l *nodes.List) []nodes.Node {
	if l == nil {
		return nil
	}
	return l.Items
}

// Names returns the strings in a list, such as the parts of a qualified name.
func Names(l *nodes.List) []string {
	var all []string
	for _, n := range l.Items {
		if s, ok := n.(*nodes.String); ok {
			all = append(all, s.Str)
		}
	}
	return all
}

// LastName returns the last part of a qualified name, or "" if n is not a list of names.
func LastName(n nodes.Node) string {
	list, _ := n.(*nodes.List)
	if list.Len() == 0 {
		return ""
	}
	return ConstText(&nodes.A_Const{Val: list.Items[list.Len()-1]})
}

// ConstText returns a string, integer or boolean constant as text. It returns "" for any other node.
func ConstText(n nodes.Node) string {
	k, ok := n.(*nodes.A_Const)
	if !ok {
		return ""
	}
	switch v := k.Val.(type) {
	case *nodes.String:
		return v.Str
	case *nodes.Integer:
		return fmt.Sprint(v.Ival)
	case *nodes.Boolean:
		return fmt.Sprint(v.Boolval)
	default:
		return ""
	}
}

// Option returns the last attribute of that name in a table or column definition, or nil.
func Option(l *nodes.List, name string) (found *nodes.DefElem) {
	for _, n := range Items(l) {
		if o, ok := n.(*nodes.DefElem); ok && o.Defname == name {
			found = o
		}
	}
	return found
}

// OptionText returns the value of an attribute as text, or "" if o is nil.
func OptionText(o *nodes.DefElem) string {
	if o == nil {
		return ""
	}
	return ConstText(&nodes.A_Const{Val: o.Arg})
}

// NodeName returns the Go type of a node, for messages.
func NodeName(n nodes.Node) string { return reflect.TypeOf(n).String() }

// IsStar reports whether n is * or table.*.
func IsStar(n nodes.Node) bool {
	ref, ok := n.(*nodes.ColumnRef)
	return ok && len(Names(ref.Fields)) < ref.Fields.Len()
}

// Conjuncts splits a condition into the operands of its top-level ANDs.
func Conjuncts(n nodes.Node) []nodes.Node {
	if b, ok := n.(*nodes.BoolExpr); ok && b.Boolop == nodes.AND_EXPR {
		var all []nodes.Node
		for _, a := range b.Args.Items {
			all = append(all, Conjuncts(a)...)
		}
		return all
	}
	if n == nil {
		return nil
	}
	return []nodes.Node{n}
}

// Qualified returns the reference table.column.
func Qualified(table, column string) nodes.Node {
	return &nodes.ColumnRef{Fields: &nodes.List{Items: []nodes.Node{&nodes.String{Str: table}, &nodes.String{Str: column}}}}
}

// Equality returns the expression a = b.
func Equality(a, b nodes.Node) nodes.Node {
	return &nodes.A_Expr{Name: &nodes.List{Items: []nodes.Node{&nodes.String{Str: "="}}}, Lexpr: a, Rexpr: b}
}
