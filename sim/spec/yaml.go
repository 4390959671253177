package spec

import (
	"cmp"
	"errors"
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
	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/settingtable"
	"interleave/workloads/pgbench"
)

// MaxSpecBytes is the maximum size of a spec file, not counting the SQL embedded in it.
const MaxSpecBytes = yamlfile.MaxBytes

// MaxFileBytes limits the bytes of a saved spec with embedded SQL, and of spec.yaml and SHA256SUMS in --out.
const MaxFileBytes = 64 << 20

// Load reads the contents of a spec file into s. The file is a YAML mapping from each setting to a
// value, to a list of values to sweep, or to a mapping of parameters. name is the file's path; the
// paths of input files are relative to it. The error has a line for each invalid setting, which begins with name:line:column.
//
// Load also recognizes the config.h of DBx1000 or Deneva and the XML of BenchBase by their content, and
// converts them; Notes reports what was approximated. Settings that are already set take precedence over such
// a file, and select the parts of it that apply, so call Set before Load.
func (s *Spec) Load(name string, data []byte) error {
	if isTestbed, err := s.loadTestbed(name, data); isTestbed {
		return err
	}
	data, err := input.Decode(name, escapeEmbeddedCRs(data), MaxFileBytes)
	if err != nil {
		return err
	}
	data, sql := cutEmbeddedSQL(data)
	body, err := yamlfile.Parse(name, data)
	if err != nil {
		return err
	}
	if version := printedBy(data); version != "" && !s.given.has(versionName) {
		s.given[versionName] = assignment{values: []string{version}, source: fromSpecFile}
	}
	return s.loadDocument(name, body, sql)
}

// LoadMapping is Load for settings that are one value in another YAML file.
func (s *Spec) LoadMapping(name string, mapping ast.Node) error {
	return s.loadDocument(name, mapping, "")
}

func (s *Spec) loadDocument(name string, body ast.Node, sql string) error {
	l := yamlLoader{path: name, parser: s.parser(fromSpecFile)}
	l.parser.files.specPath, l.parser.migration = name, &s.migration
	if err := l.loadBody(body, sql); err != nil {
		return err
	}
	if _, err := s.given.parseRows(); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}

// yamlLoader passes the entries of a spec file to a parser, and adds their positions to errors.
type yamlLoader struct {
	path   string
	parser *parser
}

var embeddedSQL = regexp.MustCompile(`(?m)(^` + pgbench.FilesName + `|"` + pgbench.FilesName + `"): *"`)

// cutEmbeddedSQL extracts the SQL from a saved spec that is too large for the YAML parser, and leaves
// an empty string in its place.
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

// loadBody reads the document. sql is the text that cutEmbeddedSQL extracted from it.
func (l *yamlLoader) loadBody(body ast.Node, sql string) error {
	var entries []*ast.MappingValueNode
	switch body := body.(type) {
	case *ast.MappingNode:
		entries = body.Values
	case *ast.MappingValueNode:
		entries = []*ast.MappingValueNode{body}
	case nil, *ast.NullNode, *ast.CommentGroupNode:
		l.parser.notes.add(l.path + " has no settings: the defaults apply")
		return nil
	default:
		return l.errorAt(body, "want a mapping of setting to value, with a space after each colon, as in \"keys: 1000\"")
	}
	// Two settings are read first. One is the version, so that a spec from a newer release fails on its version
	// and not on an unknown setting. The other is the embedded SQL, which replaces the files that other settings
	// name.
	first := []string{pgbench.FilesName, versionName}
	slices.SortStableFunc(entries, func(a, b *ast.MappingValueNode) int {
		return slices.Index(first, keyOf(b)) - slices.Index(first, keyOf(a))
	})
	seen, known := map[string]bool{}, fieldNames()
	for _, a := range names.Aliases {
		known = append(known, a.Alias)
	}
	for _, row := range settingtable.Retired {
		known = append(known, row.Name)
	}
	var problems Problems
	for _, e := range entries {
		key := names.Resolve(input.Choice(input.Unquote(keyOf(e)), known))
		if v, ok := e.Value.(*ast.StringNode); ok && key == pgbench.FilesName && v.Value == "" {
			v.Value = sql
		}
		var err error
		if seen[key] {
			err = l.errorAt(e.Key, "%s is given twice", names.Shown(key))
		} else {
			err = l.loadField(key, e)
		}
		seen[key] = true
		if err == nil {
			continue
		}
		problems = append(problems, err)
		if slices.Contains(first, key) || len(problems) == mostProblems {
			break
		}
	}
	if len(problems) > 1 {
		return problems
	}
	return cmp.Or(problems...)
}

// Problems are the errors in several settings of a file.
type Problems []error

// Error has a line for each problem.
func (p Problems) Error() string { return errors.Join(p...).Error() }

// Unwrap returns the errors.
func (p Problems) Unwrap() []error { return p }

// mostProblems limits the errors that are reported for one file, which may not be a spec at all.
const mostProblems = 10

func (l *yamlLoader) loadField(key string, e *ast.MappingValueNode) error {
	if settingtable.IsRetired(key) {
		texts, err := l.scalars(key, e.Value)
		if err != nil {
			return err
		}
		return l.parser.setAll(key, texts, false)
	}
	f, err := fieldNamed(key)
	if err != nil {
		return l.errorAt(e.Key, "%w", err)
	}
	if _, empty := e.Value.(*ast.NullNode); empty && f.Kind == KindMap {
		return nil // every parameter is commented out
	}
	switch v := e.Value.(type) {
	case *ast.SequenceNode:
		if key == phasesName {
			return l.loadPhases(v)
		}
		if !f.Many {
			return l.errorAt(v, "%s takes one value: want %s", names.Shown(key), f.Allowed())
		}
		var texts []string
		if texts, err = l.scalars(key, v); err != nil {
			return err
		}
		err = l.parser.setAll(key, texts, false)
	case *ast.MappingNode:
		return l.loadPairs(f, v, v.Values)
	case *ast.MappingValueNode:
		return l.loadPairs(f, v, []*ast.MappingValueNode{v})
	default:
		var value string
		if value, err = l.scalar(key, v); err != nil {
			return err
		}
		err = l.parser.set(key, value, false)
	}
	if err != nil {
		return l.errorAt(e.Value, "%w", err)
	}
	return nil
}

func (l *yamlLoader) loadPairs(f *Field, n ast.Node, entries []*ast.MappingValueNode) error {
	if f.Kind != KindMap {
		return l.errorAt(n, "%s cannot be a mapping: want %s", names.Shown(f.Name), f.Allowed())
	}
	for _, e := range entries {
		key := keyOf(e)
		values, err := l.scalars(f.Name+"."+key, e.Value)
		if err != nil {
			return err
		}
		if err := l.parser.setParam(f, key, values, true); err != nil {
			return l.errorAt(e.Key, "%w", err)
		}
	}
	return nil
}

// keyOf returns the key of an entry, in either form: "name: value" or "? name : value".
func keyOf(e *ast.MappingValueNode) string {
	if long, ok := e.Key.(*ast.MappingKeyNode); ok && long.Value != nil {
		return long.Value.GetToken().Value
	}
	return e.Key.GetToken().Value
}

// scalars returns a single value, or the values of a list. Integers separated by a comma without a space are
// rejoined into one text, so that [1,000, 2,000] gets the same warning as 1,000. The arguments of a distribution
// are rejoined too: [empirical:1ms,3ms] is one value.
func (l *yamlLoader) scalars(field string, n ast.Node) ([]string, error) {
	nodes := []ast.Node{n}
	if list, ok := n.(*ast.SequenceNode); ok {
		nodes = list.Values
	}
	if len(nodes) == 0 {
		return nil, l.errorAt(n, "%s has an empty list: want at least one value", field)
	}
	var groups [][]string
	for i, n := range nodes {
		text, err := l.scalar(field, n)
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

// scalar returns a value verbatim: 1e3 stays 1e3, and 0.50 does not become 0.5.
func (l *yamlLoader) scalar(field string, n ast.Node) (string, error) {
	switch v := n.(type) {
	case *ast.StringNode:
		return v.Value, nil
	case *ast.LiteralNode:
		return strings.TrimSuffix(v.Value.Value, "\n"), nil
	case *ast.IntegerNode, *ast.FloatNode, *ast.BoolNode, *ast.InfinityNode, *ast.NanNode:
		return n.GetToken().Value, nil
	case *ast.NullNode:
		return "", l.errorAt(n, "%s has no value", field)
	case *ast.AnchorNode, *ast.AliasNode, *ast.TagNode:
		return "", l.errorAt(n, "%s: YAML anchors, aliases and tags are not supported: want a plain value", field)
	default:
		return "", l.errorAt(n, "%s: want a scalar value", field)
	}
}

func (l *yamlLoader) errorAt(n ast.Node, format string, args ...any) error {
	return yamlfile.At(l.path, n.GetToken(), message.Errorf(format, args...))
}
