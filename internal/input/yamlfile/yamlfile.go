// Package yamlfile parses the YAML of specs and labs within bounds on time and memory.
package yamlfile

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"

	"interleave/internal/input"
)

// The parser is quadratic in nesting and in keys, and copies each node's path. Aliases expand
// exponentially. The lexer is linear, so its tokens are checked first.
const (
	MaxBytes    = 1 << 20 // of a file, and of its content once aliases are expanded
	maxNesting  = 16
	maxKeys     = 5000
	maxKeyBytes = 128
	maxTokens   = 250_000
)

// Parse returns the body of the file's one document, or nil if it is empty. Errors begin with
// name:line:column.
func Parse(name string, data []byte) (ast.Node, error) {
	text, err := input.Decode(name, data, MaxBytes)
	if err != nil {
		return nil, err
	}
	tokens := lexer.Tokenize(plainSpaces(string(text)))
	if t, err := checkBounds(tokens); err != nil {
		return nil, At(name, t, err)
	}
	if t := secondDocument(tokens); t != nil {
		return nil, At(name, t, errors.New("a second document: want one"))
	}
	file, err := parser.Parse(tokens, 0)
	if err != nil {
		return nil, oneLine(name, "not YAML: ", err)
	}
	for _, doc := range file.Docs {
		if _, directive := doc.Body.(*ast.DirectiveNode); doc.Body != nil && !directive {
			return doc.Body, nil
		}
	}
	return nil, nil
}

// Unmarshal parses a file into a struct, and refuses keys that the struct lacks.
func Unmarshal[T any](name string, data []byte, into *T) error {
	body, err := Parse(name, data)
	if err != nil || body == nil {
		return err
	}
	e := &expansion{anchors: map[string]int{}}
	if ast.Walk(e, body); e.beyond != nil {
		return At(name, e.beyond, fmt.Errorf("with its aliases expanded, the file is %w", &input.TooLargeError{Limit: MaxBytes}))
	}
	if err := yaml.NodeToValue(body, into, yaml.Strict()); err != nil {
		return oneLine(name, "", err)
	}
	return nil
}

// plainSpaces replaces the no-break spaces that text pasted from a web page has in its
// indentation and after its keys.
func plainSpaces(text string) string {
	return lineStart.ReplaceAllStringFunc(text, input.Plain)
}

var lineStart = regexp.MustCompile(`(?m)^[\p{Zs}-]*([\w.-]+:\p{Zs}*)?`)

// checkBounds returns the first token that exceeds a limit.
func checkBounds(tokens token.Tokens) (*token.Token, error) {
	var blocks []int // the columns of the open block collections
	brackets, properties, keys := 0, 0, 0
	open := func(column int) {
		if brackets == 0 {
			blocks = append(slices.DeleteFunc(blocks, func(c int) bool { return c >= column }), column)
		}
	}
	for i, t := range tokens {
		previous := tokens[max(0, i-1)]
		switch t.Type {
		case token.SequenceStartType, token.MappingStartType:
			brackets++
		case token.SequenceEndType, token.MappingEndType:
			brackets = max(0, brackets-1)
		case token.SequenceEntryType, token.MappingKeyType:
			open(t.Position.Column)
			if brackets > 0 {
				properties++
			}
		case token.MappingValueType:
			keys++
			open(previous.Position.Column)
			if len(previous.Value) > maxKeyBytes {
				return previous, fmt.Errorf("a key of %d bytes: the limit is %d", len(previous.Value), maxKeyBytes)
			}
		case token.TagType, token.AnchorType:
			properties++
		default:
			if previous.Type != token.AnchorType {
				properties = 0
			}
		}
		switch {
		case len(blocks)+brackets+properties > maxNesting:
			return t, fmt.Errorf("nested deeper than the limit of %d levels", maxNesting)
		case keys > maxKeys:
			return t, fmt.Errorf("more keys than the limit of %d", maxKeys)
		case i == maxTokens:
			return t, fmt.Errorf("more tokens than the limit of %d", maxTokens)
		}
	}
	return nil, nil
}

// expansion measures a document as if its aliases were written out.
type expansion struct {
	bytes   int
	anchors map[string]int // the size of each
	beyond  *token.Token   // the first alias past the limit
}

// Visit implements ast.Visitor.
func (e *expansion) Visit(node ast.Node) ast.Visitor {
	if e.beyond != nil || node == nil {
		return nil
	}
	switch n := node.(type) {
	case *ast.AnchorNode:
		name, before := n.Name.GetToken().Value, e.bytes
		e.anchors[name] = MaxBytes // an alias inside its own anchor never ends
		ast.Walk(e, n.Value)
		e.anchors[name] = e.bytes - before
		return nil
	case *ast.AliasNode:
		if e.bytes += 1 + e.anchors[n.Value.GetToken().Value]; e.bytes > MaxBytes {
			e.beyond = n.GetToken()
		}
		return nil
	default:
		e.bytes += 1 + len(n.GetToken().Value)
		return e
	}
}

// At prefixes err with the file's name and the token's position.
func At(name string, t *token.Token, err error) error {
	if t == nil || t.Position == nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return fmt.Errorf("%s:%d:%d: %w", name, t.Position.Line, t.Position.Column, err)
}

// oneLine drops the source excerpt from the library's error.
func oneLine(name, prefix string, err error) error {
	if e, ok := errors.AsType[yaml.Error](err); ok {
		return At(name, e.GetToken(), errors.New(prefix+e.GetMessage()))
	}
	line, _, _ := strings.Cut(err.Error(), "\n")
	return At(name, nil, errors.New(prefix+line))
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
