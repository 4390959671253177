// Package webtypes writes the TypeScript declarations of the JSON that the web UI receives from Go. The declarations
// exist only for the type checker, and are not served.
package webtypes

import (
	"encoding"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"interleave/cmd/internal/webapi"
)

// Declarations returns a module that declares the type Start, the interface Methods, and every struct that they use.
func Declarations(start reflect.Type, methods []webapi.Method) string {
	w := writer{names: map[reflect.Type]string{}, interfaces: map[string]string{"Start": "", "Methods": ""}}
	text := "// Generated from the Go types by go generate ./cmd/internal/site. Do not edit.\n\n"
	text += "export type Start = " + w.typeOf(start) + "\n\nexport type Methods = {\n"
	for _, m := range methods {
		text += fmt.Sprintf("\t'%s': {params: %s, result: %s}\n", m.Name, w.typeOf(m.Params), w.typeOf(m.Result))
	}
	text += "}\n"
	for _, name := range slices.Sorted(maps.Keys(w.interfaces)) {
		text += w.interfaces[name]
	}
	return text
}

// writer collects the declarations of structs.
type writer struct {
	names      map[reflect.Type]string
	interfaces map[string]string // declarations by name
}

// typeOf returns the TypeScript type of the JSON that webapi.Marshal makes of t.
func (w *writer) typeOf(t reflect.Type) string {
	switch kind := t.Kind(); {
	case kind == reflect.Pointer:
		return w.typeOf(t.Elem()) + " | null"
	case kind == reflect.Interface, reflect.PointerTo(t).Implements(reflect.TypeFor[json.Marshaler]()):
		return "unknown"
	case kind == reflect.String, kind == reflect.Slice && t.Elem().Kind() == reflect.Uint8,
		reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextMarshaler]()):
		return "string"
	case kind == reflect.Bool:
		return "boolean"
	case kind == reflect.Slice, kind == reflect.Array:
		return "Array<" + w.elementOf(t) + ">"
	case kind == reflect.Map:
		return "Record<string, " + w.elementOf(t) + ">"
	case kind == reflect.Struct && t.Name() == "":
		return "{" + strings.Join(w.fields(t), ", ") + "}"
	case kind == reflect.Struct:
		return w.declare(t)
	default:
		return "number"
	}
}

// elementOf assumes that a collection of pointers has no nil.
func (w *writer) elementOf(collection reflect.Type) string {
	return w.typeOf(pointee(collection.Elem()))
}

func pointee(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Pointer {
		return t.Elem()
	}
	return t
}

// declare returns the name of a struct's interface. If two packages have a type of that name, the second gets a suffix.
func (w *writer) declare(t reflect.Type) string {
	if name, ok := w.names[t]; ok {
		return name
	}
	name := strings.ToUpper(t.Name()[:1]) + t.Name()[1:]
	for w.taken(name) {
		name += "_"
	}
	w.names[t], w.interfaces[name] = name, ""
	w.interfaces[name] = "\nexport interface " + name + " {\n\t" + strings.Join(w.fields(t), "\n\t") + "\n}\n"
	return name
}

func (w *writer) taken(name string) bool {
	_, ok := w.interfaces[name]
	return ok
}

func (w *writer) fields(t reflect.Type) (fields []string) {
	for f := range t.Fields() {
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		switch {
		case f.Anonymous && name == "":
			fields = append(fields, w.fields(pointee(f.Type))...)
			continue
		case !f.IsExported() || name == "-":
			continue
		case name == "":
			name = f.Name
		}
		if strings.Contains(options, "omit") {
			fields = append(fields, name+"?: "+w.typeOf(pointee(f.Type)))
		} else {
			fields = append(fields, name+": "+w.typeOf(f.Type))
		}
	}
	return fields
}
