package spec

import (
	"slices"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"

	"interleave/internal/base/input/yamlfile"
	"interleave/internal/base/settingtable"
	"interleave/reports/result"
)

// LoadPresentation reads the keys of a saved spec that say how its results are shown. Unlike Load, it does not need the
// spec's protocols, which may be in files that are not loaded. The spec that it returns therefore has no rows of its own,
// and must not be expanded.
func LoadPresentation(name string, data []byte) (*Spec, []result.Row, error) {
	data, _ = cutEmbeddedSQL(data)
	body, err := yamlfile.Parse(name, data)
	if err != nil {
		return nil, nil, err
	}
	var texts []string
	kept := &ast.MappingNode{}
	keys := append([]string{"question", "source", "metric", seedName}, settingtable.LayoutKeys...)
	if mapping, ok := body.(*ast.MappingNode); ok {
		for _, entry := range mapping.Values {
			if key := entry.Key.GetToken().Value; slices.Contains(keys, key) {
				kept.Values = append(kept.Values, entry)
			} else if key == rowsName && yaml.NodeToValue(entry.Value, &texts) != nil { // A single row needs no list.
				texts = []string{entry.Value.GetToken().Value}
			}
		}
	}
	var rows []result.Row
	for i, text := range texts {
		row := parseRow(text)
		row.Position = i + 1
		rows = append(rows, row)
	}
	s := New()
	return s, rows, s.LoadMapping(name, kept)
}
