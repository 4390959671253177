package spec

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"

	"interleave/internal/base/input"
	"interleave/internal/base/input/yamlfile"
	"interleave/internal/base/names"
	"interleave/workloads/pgbench"
)

// MaxSpecBytes bounds a spec file, not counting the SQL embedded in it.
const MaxSpecBytes = yamlfile.MaxBytes

// MaxFileBytes bounds a spec file with its embedded SQL.
const MaxFileBytes = 64 << 20

// Load reads a spec file's content into s: a YAML mapping of setting to value, or to a list of
// values, each of which makes a run, or to a mapping for parameters. name is the file's path,
// which input files are relative to. The error begins with name:line:column.
func (s *Spec) Load(name string, data []byte) error {
	s.loading = name
	defer func() { s.loading = "" }()
	data, err := input.Decode(name, escapeEmbeddedCRs(data), MaxFileBytes)
	if err != nil {
		return err
	}
	data, sql := cutEmbeddedSQL(data)
	body, err := yamlfile.Parse(name, data)
	if err != nil {
		return err
	}
	if version := printedBy(data); version != "" && !s.isGiven(versionName) {
		s.given[versionName] = given{[]string{version}, byFile}
	}
	return s.loadBody(name, body, sql)
}

var embeddedSQL = regexp.MustCompile(`(?m)(^` + pgbench.FilesName + `|"` + pgbench.FilesName + `"): *"`)

// escapeEmbeddedCRs repairs specs printed by 0.2.0, which escaped only the LF of each CRLF in
// their SQL. The bare CR would be read as a line ending of the spec.
func escapeEmbeddedCRs(data []byte) []byte {
	return bytes.ReplaceAll(data, []byte("\r\\n"), []byte(`\r\n`))
}

// cutEmbeddedSQL takes the SQL out of a saved spec that is too large for the YAML parser, and
// leaves an empty string in its place.
func cutEmbeddedSQL(data []byte) (rest []byte, sql string) {
	if len(data) <= MaxSpecBytes {
		return data, ""
	}
	found := embeddedSQL.FindIndex(data[:MaxSpecBytes])
	if found == nil {
		return data, ""
	}
	start := found[1] - 1
	quoted, err := strconv.QuotedPrefix(string(data[start:]))
	if err != nil {
		return data, ""
	}
	sql, _ = strconv.Unquote(quoted) // QuotedPrefix has checked it
	return slices.Concat(data[:start], []byte(`""`), data[start+len(quoted):]), sql
}

// loadBody reads the document, with the SQL that cutEmbeddedSQL took out of it.
func (s *Spec) loadBody(name string, body ast.Node, sql string) error {
	var entries []*ast.MappingValueNode
	switch body := body.(type) {
	case *ast.MappingNode:
		entries = body.Values
	case *ast.MappingValueNode:
		entries = []*ast.MappingValueNode{body}
	case nil, *ast.NullNode, *ast.CommentGroupNode:
		s.note(name + " has no settings: the defaults apply")
		return nil
	default:
		return at(name, body, "want a mapping of setting to value, with a space after each colon, as in \"keys: 1000\"")
	}
	// The version explains settings unknown to this release, and embedded SQL stands in for files.
	first := []string{pgbench.FilesName, versionName}
	slices.SortStableFunc(entries, func(a, b *ast.MappingValueNode) int {
		return slices.Index(first, keyOf(b)) - slices.Index(first, keyOf(a))
	})
	seen, known := map[string]bool{}, fieldNames()
	for _, a := range names.Aliases {
		known = append(known, a.Alias)
	}
	for _, e := range entries {
		key := names.Resolve(input.Choice(input.Unquote(keyOf(e)), known))
		if v, ok := e.Value.(*ast.StringNode); ok && key == pgbench.FilesName && v.Value == "" {
			v.Value = sql
		}
		if seen[key] {
			return at(name, e.Key, "%s is given twice", key)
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
	if _, empty := e.Value.(*ast.NullNode); empty && f.Kind == KindMap {
		return nil // every parameter is commented out
	}
	switch v := e.Value.(type) {
	case *ast.SequenceNode:
		if !f.Many {
			return at(name, v, "%s takes one value: want %s", key, f.Allowed())
		}
		var texts []string
		if texts, err = scalars(name, key, v); err != nil {
			return err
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
		return at(name, n, "%s cannot be a mapping: want %s", f.Name, f.Allowed())
	}
	for _, e := range entries {
		key := keyOf(e)
		values, err := scalars(name, f.Name+"."+key, e.Value)
		if err != nil {
			return err
		}
		if err := s.setParam(f, key, values, byFile, true); err != nil {
			return at(name, e.Key, "%w", err)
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

// scalars returns one value, or those of a list. Integers with only a comma between them stay
// one text, so that [1,000, 2,000] gets the warning that 1,000 does. So do the arguments of a
// distribution: [empirical:1ms,3ms] is one value.
func scalars(name, field string, n ast.Node) ([]string, error) {
	nodes := []ast.Node{n}
	if list, ok := n.(*ast.SequenceNode); ok {
		nodes = list.Values
	}
	if len(nodes) == 0 {
		return nil, at(name, n, "%s has an empty list: want at least one value", field)
	}
	var groups [][]string
	for i, n := range nodes {
		text, err := scalar(name, field, n)
		if err != nil {
			return nil, err
		}
		if i > 0 && adjacent(nodes[i-1].GetToken(), n.GetToken()) && continues(groups[len(groups)-1][0], text) {
			groups[len(groups)-1] = append(groups[len(groups)-1], text)
		} else {
			groups = append(groups, []string{text})
		}
	}
	texts := make([]string, len(groups))
	for i, g := range groups {
		texts[i] = strings.Join(g, ",")
	}
	return texts, nil
}

// adjacent reports whether only a comma separates two tokens.
func adjacent(a, b *token.Token) bool {
	return a.Position.Line == b.Position.Line && a.Position.Column+utf8.RuneCountInString(a.Value)+1 == b.Position.Column
}

var severalArguments = regexp.MustCompile(`(?i)^(?:lognormal|uniform|empirical):`)

// continues reports whether next belongs to the value that begins with first.
func continues(first, next string) bool {
	return strings.Trim(first+next, "0123456789") == "" || severalArguments.MatchString(first) && !strings.Contains(next, ":")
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
	case *ast.AnchorNode, *ast.AliasNode, *ast.TagNode:
		return "", at(name, n, "%s: YAML anchors, aliases and tags are not supported: want a plain value", field)
	default:
		return "", at(name, n, "%s: want a scalar value", field)
	}
}

func at(name string, n ast.Node, format string, args ...any) error {
	return yamlfile.At(name, n.GetToken(), fmt.Errorf(format, args...))
}
