package yamlfile

import (
	"fmt"
	"slices"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"
)

// The parser is quadratic in nesting and in keys, and copies each node's path. Aliases expand
// exponentially. The lexer is linear, so its tokens are checked first.
const (
	MaxBytes    = 1 << 20 // bytes of a spec file or lab file, also once its aliases are expanded
	maxNesting  = 16      // levels of nesting in a YAML file
	maxKeys     = 5000    // keys in a YAML file
	maxKeyBytes = 128     // bytes of a key in a YAML file
	maxTokens   = 250_000 // tokens in a YAML file
)

// checkBounds returns the first token that exceeds a limit.
func checkBounds(tokens token.Tokens) (*token.Token, error) {
	var blocks []int       // the columns of the open block collections
	var flows []token.Type // the open brackets
	properties, keys := 0, 0
	open := func(column int) {
		if len(flows) == 0 {
			blocks = append(slices.DeleteFunc(blocks, func(c int) bool { return c >= column }), column)
		}
	}
	for i, t := range tokens {
		previous := tokens[max(0, i-1)]
		if omitsValue(t, flows) {
			keys++
		}
		switch t.Type {
		case token.SequenceStartType, token.MappingStartType:
			flows = append(flows, t.Type)
		case token.SequenceEndType, token.MappingEndType:
			flows = flows[:max(0, len(flows)-1)]
		case token.SequenceEntryType, token.MappingKeyType:
			open(t.Position.Column)
			if len(flows) > 0 {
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
		case len(blocks)+len(flows)+properties > maxNesting:
			return t, fmt.Errorf("nested deeper than the limit of %d levels", maxNesting)
		case keys > maxKeys:
			return t, fmt.Errorf("more keys than the limit of %d", maxKeys)
		case i == maxTokens:
			return t, fmt.Errorf("more tokens than the limit of %d", maxTokens)
		}
	}
	return nil, nil
}

// omitsValue reports whether t may be an entry without a value, which costs the parser as much
// as a key.
func omitsValue(t *token.Token, flows []token.Type) bool {
	if t.Type == token.SequenceEntryType {
		return t.NextType() == token.SequenceEntryType || t.NextType() == token.CommentType
	}
	inMapping := len(flows) > 0 && flows[len(flows)-1] == token.MappingStartType
	return t.Type == token.MappingKeyType || inMapping && t.PreviousType() == token.CollectEntryType && t.NextType() != token.MappingValueType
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
