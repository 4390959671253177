package spec

import (
	"encoding/json"
	"math"

	"interleave/internal/base/names"
)

// Schema returns the indented JSON Schema (draft 2020-12) of a spec file. Like help and validation, it
// is derived from Fields and the registries.
func Schema() []byte {
	properties := map[string]any{}
	for i := range fieldTable {
		properties[fieldTable[i].Name] = fieldTable[i].schema()
	}
	for _, a := range names.Aliases {
		if setting, ok := properties[a.Name]; ok {
			properties[a.Alias] = setting
		}
	}
	b, err := json.MarshalIndent(map[string]any{
		"$schema":              "https://json-schema.org/draft/2020-12/schema",
		"title":                "Interleave spec",
		"description":          "Settings for a comparison of concurrency control protocols. A list of values sweeps a setting.",
		"type":                 "object",
		"additionalProperties": false,
		"properties":           properties,
	}, "", "  ")
	if err != nil {
		panic("spec: schema: " + err.Error())
	}
	return append(b, '\n')
}

type schema = map[string]any

func (f *Field) schema() schema {
	one := f.valueSchema()
	if pattern := f.printedPattern(); pattern != "" {
		one = schema{"anyOf": []any{one, schema{"type": "string", "pattern": pattern}}}
	}
	s := one
	if f.Many {
		s = schema{"anyOf": []any{one, schema{"type": "array", "items": one, "minItems": 1, "uniqueItems": true}}}
		if !f.hasCommas() {
			// Several values, or a range, may be written as one string, as on the command line.
			s["anyOf"] = append(s["anyOf"].([]any), schema{"type": "string", "pattern": `,|\.\.`})
		}
	}
	if f.Name == phasesName {
		mapping := schema{"type": "object", "required": []string{"name", "duration"}}
		s = schema{"anyOf": []any{one, schema{"type": "array", "items": schema{"anyOf": []any{one, mapping}}, "minItems": 1, "maxItems": maxPhases}}}
	}
	s["description"] = f.Help
	if f.Default != "" {
		s["default"] = f.schemaDefault()
	}
	return s
}

func (f *Field) schemaDefault() any {
	switch f.Kind {
	case KindWhole, KindNumber, KindBool:
		return json.RawMessage(f.firstDefault())
	default:
		return f.Default
	}
}

func (f *Field) valueSchema() schema {
	switch f.Kind {
	case KindWhole, KindNumber:
		s := schema{"type": "number", "minimum": f.Min}
		if f.Kind == KindWhole {
			s["type"] = "integer"
		}
		if !math.IsInf(f.Max, 1) && f.Max <= 1<<53 {
			s["maximum"] = f.Max
		}
		if f.keyword != "" {
			return schema{"anyOf": []any{s, schema{"const": f.keyword}}}
		}
		return s
	case KindBool:
		return schema{"type": "boolean"}
	case KindChoice:
		choices := f.Choices()
		if f.Name == "protocol" {
			choices = append([]string{"all"}, choices...)
		}
		if f.Times {
			return schema{"anyOf": []any{schema{"type": "string", "enum": choices}, schema{"type": "string", "pattern": distPattern + "|" + matrixPattern}}}
		}
		return schema{"type": "string", "enum": choices}
	case KindText:
		return schema{"type": "string", "minLength": 1}
	case KindDuration:
		return schema{"type": "string", "pattern": `^([0-9]*\.?[0-9]+\s?(ns|us|µs|μs|ms|s|m|h))+$|^0$`}
	case KindDist:
		return schema{"type": "string", "pattern": distPattern}
	case KindBytes:
		return schema{"anyOf": []any{
			schema{"type": "integer", "minimum": 0},
			schema{"type": "string", "pattern": `^[0-9_]+(B|kB|MB|GB)?$`},
		}}
	case KindMap:
		one := schema{"type": []string{"string", "number", "boolean"}, "minLength": 1}
		several := schema{"type": "array", "items": one, "minItems": 1, "uniqueItems": true}
		return schema{"type": []string{"object", "null"}, "additionalProperties": schema{"anyOf": []any{one, several}}}
	default:
		panic("spec: unknown kind of field")
	}
}

// distPattern matches the beginning of a distribution of durations.
const distPattern = `^[0-9.]|^(constant|exp|exponential|lognormal|uniform|empirical):`
