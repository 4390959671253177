package spec

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"
)

// Load reads a spec file's content into s: a YAML mapping of setting to value,
// or to a list of values, each of which makes a run, or to a mapping for parameters. name is the file's, for messages. The error begins with
// name:line:column.
func (s *Spec) Load(name string, data []byte) error {
	s.loading = name
	defer func() { s.loading = "" }()
	if len(data) > MaxSpecBytes {
		return fmt.Errorf("%s: longer than %d bytes: want a spec", name, MaxSpecBytes)
	}
	data = bytes.TrimPrefix(data, []byte("\ufeff")) // some editors mark a file as UTF-8
	tokens := lexer.Tokenize(string(data))
	if err := bounded(name, tokens); err != nil {
		return err
	}
	if t := secondDocument(tokens); t != nil {
		return atToken(name, t, errors.New("a second document: want one"))
	}
	file, err := parser.Parse(tokens, 0)
	if err != nil {
		return yamlSyntax(name, err)
	}
	if printedBeforeExtend(data) && !s.isGiven("extend") {
		s.given["extend"] = given{[]string{extendNone}, byFile}
	}
	for _, doc := range file.Docs {
		if _, directive := doc.Body.(*ast.DirectiveNode); doc.Body != nil && !directive {
			return s.loadBody(name, doc.Body)
		}
	}
	return nil
}

// MaxSpecBytes bounds a spec file.
const MaxSpecBytes = 1 << 20

// What no spec comes near. The parser's time grows with the square of both, to
// minutes in a file of 100 kB, and the lexer's does not.
const (
	maxNesting = 16   // brackets and entries opened in one another: a spec has two
	maxPairs   = 1000 // names with their values: settings and parameters are a few hundred
)

// bounded reports the first token that goes beyond the bounds. Entries of a list count
// as nested where they begin on one line, since others take a line each.
func bounded(name string, tokens token.Tokens) error {
	brackets, entries, pairs, line := 0, 0, 0, 0
	for _, t := range tokens {
		if t.Position.Line != line {
			line, entries = t.Position.Line, 0
		}
		switch t.Type {
		case token.SequenceStartType, token.MappingStartType:
			brackets++
		case token.SequenceEndType, token.MappingEndType:
			brackets = max(0, brackets-1)
		case token.SequenceEntryType:
			entries++
		case token.MappingValueType:
			pairs++
		default:
		}
		switch {
		case brackets+entries > maxNesting:
			return atToken(name, t, fmt.Errorf("nested more than %d deep: want a mapping of setting to value", maxNesting))
		case pairs > maxPairs:
			return atToken(name, t, fmt.Errorf("more than %d settings and parameters: want each once", maxPairs))
		}
	}
	return nil
}

// secondDocument returns where another document begins, nil where there is one at most:
// the parser passes over some that come after an empty one.
func secondDocument(tokens token.Tokens) *token.Token {
	begun, ended := false, false
	directive := 0 // the line of the last
	for _, t := range tokens {
		switch {
		case t.Type == token.CommentType || t.Position.Line == directive:
		case t.Type == token.DirectiveType:
			directive = t.Position.Line
		case t.Type == token.DocumentEndType:
			ended = true
		case ended || begun && t.Type == token.DocumentHeaderType:
			return t
		default:
			begun = true
		}
	}
	return nil
}

// loadBody reads the document.
func (s *Spec) loadBody(name string, body ast.Node) error {
	var entries []*ast.MappingValueNode
	switch body := body.(type) {
	case *ast.MappingNode:
		entries = body.Values
	case *ast.MappingValueNode:
		entries = []*ast.MappingValueNode{body}
	case *ast.NullNode, *ast.CommentGroupNode:
		return nil
	default:
		return at(name, body, "want a mapping of setting to value")
	}
	seen := map[string]bool{}
	for _, e := range entries {
		key := keyOf(e)
		if seen[key] {
			return at(name, e.Key, "%s is there twice", key)
		}
		seen[key] = true
		if err := s.loadField(name, key, e); err != nil {
			return err
		}
	}
	return nil
}

func (s *Spec) loadField(name, key string, e *ast.MappingValueNode) error {
	f, err := fieldNamed(key)
	if err != nil {
		return at(name, e.Key, "%w", err)
	}
	switch v := e.Value.(type) {
	case *ast.SequenceNode:
		if !f.Many {
			return at(name, v, "%s takes one value: want %s", key, f.Allowed())
		}
		texts := make([]string, len(v.Values))
		for i, n := range v.Values {
			if texts[i], err = scalar(name, key, n); err != nil {
				return err
			}
		}
		err = s.setAll(key, texts, byFile, false)
	case *ast.MappingNode:
		return s.loadPairs(name, f, v, v.Values)
	case *ast.MappingValueNode:
		return s.loadPairs(name, f, v, []*ast.MappingValueNode{v})
	default:
		var value string
		if value, err = scalar(name, key, v); err != nil {
			return err
		}
		err = s.set(key, value, byFile, false)
	}
	if err != nil {
		return at(name, e.Value, "%w", err)
	}
	return nil
}

func (s *Spec) loadPairs(name string, f *Field, n ast.Node, entries []*ast.MappingValueNode) error {
	if f.Kind != KindMap {
		return at(name, n, "%s takes no mapping: want %s", f.Name, f.Allowed())
	}
	for _, e := range entries {
		key := keyOf(e)
		values := []ast.Node{e.Value}
		if list, ok := e.Value.(*ast.SequenceNode); ok {
			values = list.Values
		}
		for _, v := range values {
			value, err := scalar(name, f.Name+"."+key, v)
			if err != nil {
				return err
			}
			if err := s.set(f.Name, key+"="+value, byFile, true); err != nil {
				return at(name, e.Key, "%w", err)
			}
		}
	}
	return nil
}

// keyOf returns the name before a value: name: value, or ? name : value.
func keyOf(e *ast.MappingValueNode) string {
	if long, ok := e.Key.(*ast.MappingKeyNode); ok && long.Value != nil {
		return long.Value.GetToken().Value
	}
	return e.Key.GetToken().Value
}

// scalar returns a value as it is written: 1e3 stays 1e3, and 0.50 is not 0.5.
func scalar(name, field string, n ast.Node) (string, error) {
	switch v := n.(type) {
	case *ast.StringNode:
		return v.Value, nil
	case *ast.LiteralNode:
		return strings.TrimSuffix(v.Value.Value, "\n"), nil
	case *ast.IntegerNode, *ast.FloatNode, *ast.BoolNode, *ast.InfinityNode, *ast.NanNode:
		return n.GetToken().Value, nil
	case *ast.NullNode:
		return "", at(name, n, "%s has no value", field)
	default:
		return "", at(name, n, "%s: want a plain value", field)
	}
}

func at(name string, n ast.Node, format string, args ...any) error {
	return atToken(name, n.GetToken(), fmt.Errorf(format, args...))
}

func atToken(name string, t *token.Token, err error) error {
	if t == nil || t.Position == nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return fmt.Errorf("%s:%d:%d: %w", name, t.Position.Line, t.Position.Column, err)
}

// yamlSyntax makes one line of the parser's error, which comes with an excerpt.
func yamlSyntax(name string, err error) error {
	if e, ok := err.(interface {
		GetMessage() string
		GetToken() *token.Token
	}); ok {
		return atToken(name, e.GetToken(), fmt.Errorf("not YAML: %s", e.GetMessage()))
	}
	line, _, _ := strings.Cut(err.Error(), "\n")
	return fmt.Errorf("%s: not YAML: %s", name, line)
}

const printedHeader = "# A setting behind a # has its default, shown as the runs have it."

// YAML writes the spec as a file that Load reads and that makes the same runs: what was
// set with its value, and under a # what the runs have by default, which what is set
// later may still change. A comment says what each is.
func (s *Spec) YAML() string {
	runs, _ := s.Expand() // without them there are no defaults to show
	var b strings.Builder
	b.WriteString(printedHeader + "\n")
	group := ""
	for i := range fieldTable {
		f := &fieldTable[i]
		values, mark := s.given[f.Name].values, ""
		switch {
		case f.Kind == KindMap:
			values = s.paramsGiven(f)
		case values == nil:
			values, mark = f.valuesOf(runs), "#"
		}
		if len(values) == 0 {
			continue
		}
		if f.Group != group {
			group = f.Group
			b.WriteString("\n# " + group + "\n")
		}
		b.WriteString(mark)
		writeField(&b, f, values)
	}
	return b.String()
}

// valuesOf returns what the runs that have a use for f have.
func (f *Field) valuesOf(runs []Run) []string {
	var values []string
	for i := range runs {
		if v := f.get(&runs[i]); v != "" && f.usedIn(&runs[i]) && !slices.Contains(values, v) {
			values = append(values, v)
		}
	}
	return values
}

func writeField(b *strings.Builder, f *Field, values []string) {
	if f.Kind == KindMap {
		b.WriteString(f.Name + ":\n")
		params := map[string][]string{}
		for _, kv := range values {
			k, v, _ := strings.Cut(kv, "=")
			params[k] = append(params[k], v)
		}
		for _, k := range sortedKeys(params) {
			b.WriteString("  " + yamlScalar(k, KindText) + ": " + yamlList(params[k], KindText) + "\n")
		}
		return
	}
	b.WriteString(f.Name + ": " + yamlList(values, f.Kind) + " # " + f.Help + "\n")
}

// yamlList writes one value, or several as a list.
func yamlList(values []string, k FieldKind) string {
	texts := make([]string, len(values))
	for i := range values {
		texts[i] = yamlScalar(values[i], k)
	}
	if len(texts) == 1 {
		return texts[0]
	}
	return "[" + strings.Join(texts, ", ") + "]"
}

// yamlScalar quotes what YAML could take for something else.
func yamlScalar(s string, k FieldKind) string {
	switch k {
	case KindWhole, KindNumber, KindBool:
		return s
	default:
	}
	plain := s != "" && (s[0] >= 'a' && s[0] <= 'z' || s[0] >= 'A' && s[0] <= 'Z' || s[0] >= '1' && s[0] <= '9')
	for _, c := range s {
		if !strings.ContainsRune("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/µ", c) {
			plain = false
		}
	}
	switch strings.ToLower(s) {
	case "true", "false", "yes", "no", "on", "off", "null", "y", "n":
		plain = false
	}
	if plain {
		return s
	}
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\t", `\t`).Replace(s) + `"`
}
