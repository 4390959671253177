package sqlite

import (
	"strconv"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
)

// decodeStrings evaluates the function calls in VALUES that SQLite's .dump uses to write control characters.
func decodeStrings(n nodes.Node) {
	if s, ok := n.(*nodes.SelectStmt); ok {
		for _, row := range ast.Items(s.ValuesLists) {
			values := row.(*nodes.List).Items
			for i := range values {
				if text, ok := decodedString(values[i]); ok {
					values[i] = &nodes.A_Const{Val: &nodes.String{Str: text}}
				}
			}
		}
	}
}

// decodedString evaluates a string, replace(s, '\n', char(10)) or unistr('\u000a').
func decodedString(n nodes.Node) (string, bool) {
	if k, ok := n.(*nodes.A_Const); ok {
		_, ok = k.Val.(*nodes.String)
		return ast.ConstText(k), ok
	}
	call, ok := n.(*nodes.FuncCall)
	if !ok || call.Args.Len() == 0 {
		return "", false
	}
	name, args := ast.LastName(call.Funcname), call.Args.Items
	if code, err := strconv.ParseUint(ast.ConstText(args[0]), 10, 7); name == "char" && len(args) == 1 {
		return string(rune(code)), err == nil
	}
	var texts []string
	for _, arg := range args {
		text, ok := decodedString(arg)
		if !ok {
			return "", false
		}
		texts = append(texts, text)
	}
	switch {
	case name == "replace" && len(texts) == 3 && len(texts[2]) < len(texts[1]):
		return strings.ReplaceAll(texts[0], texts[1], texts[2]), true
	case name == "unistr" && len(texts) == 1:
		text, err := strconv.Unquote(`"` + strings.ReplaceAll(texts[0], `"`, `\"`) + `"`)
		return text, err == nil
	}
	return "", false
}
