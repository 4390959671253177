package reportjson

import (
	"bytes"
	"encoding/json/jsontext"
	"reflect"
	"slices"
	"strings"
	"sync"
)

// CheckComplete returns a *FieldError for the first field, at any depth, that the type of v always has in JSON and that the
// text lacks. A metric that a tool has removed would otherwise be read as 0, and meet any upper bound.
//
// A field may be absent if it is a pointer, or has the option omitempty or omitzero. So may one that an earlier release did not
// write, which must have the tag former:"absent". REQUIRES: Decode has accepted the text for v.
func CheckComplete(text []byte, v any) error {
	return checkValue(jsontext.NewDecoder(bytes.NewBuffer(text), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true)), reflect.TypeOf(v))
}

// checkValue reads the next value, which has the type t.
func checkValue(d *jsontext.Decoder, t reflect.Type) error {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	switch next := d.PeekKind(); {
	case next == jsontext.KindBeginObject && t.Kind() == reflect.Struct:
		return checkStruct(d, fieldsOf(t))
	case next == jsontext.KindBeginObject && t.Kind() == reflect.Map:
		return eachMember(d, func(string) error { return checkValue(d, t.Elem()) })
	case next == jsontext.KindBeginArray && t.Kind() == reflect.Slice:
		return eachMember(d, func(string) error { return checkValue(d, t.Elem()) })
	default:
		return d.SkipValue()
	}
}

func checkStruct(d *jsontext.Decoder, fields []field) error {
	present := make([]bool, len(fields))
	err := eachMember(d, func(name string) error {
		name = strings.ToLower(name)
		i := slices.IndexFunc(fields, func(f field) bool { return f.name == name })
		if i < 0 {
			return d.SkipValue()
		}
		present[i] = true
		return checkValue(d, fields[i].typ)
	})
	if err != nil {
		return err
	}
	for i, f := range fields {
		if f.required && !present[i] {
			path := append(slices.Collect(d.StackPointer().Tokens()), f.name)
			return &FieldError{path, "the field is missing: want all fields that simulate wrote"}
		}
	}
	return nil
}

// eachMember reads an object or an array. read must read the value of a member, whose name is "" in an array.
func eachMember(d *jsontext.Decoder, read func(name string) error) error {
	open, err := d.ReadToken()
	hasNames := open.Kind() == jsontext.KindBeginObject
	for err == nil && d.PeekKind() != jsontext.KindEndObject && d.PeekKind() != jsontext.KindEndArray {
		name := ""
		if hasNames {
			token, err := d.ReadToken()
			if err != nil {
				return err
			}
			name = token.String()
		}
		err = read(name)
	}
	if err == nil {
		_, err = d.ReadToken()
	}
	return err
}

type field struct {
	name     string // in lower case
	typ      reflect.Type
	required bool
}

var fieldsByType sync.Map // from reflect.Type to []field

// fieldsOf returns the fields of a struct that have a name in JSON, with those of the structs that it embeds.
func fieldsOf(t reflect.Type) (fields []field) {
	if known, ok := fieldsByType.Load(t); ok {
		return known.([]field)
	}
	for f := range t.Fields() {
		switch name, options, _ := strings.Cut(f.Tag.Get("json"), ","); {
		case name == "" && f.Anonymous && f.Type.Kind() == reflect.Struct:
			fields = append(fields, fieldsOf(f.Type)...)
		case name != "" && name != "-":
			optional := f.Type.Kind() == reflect.Pointer || strings.Contains(options, "omit") || f.Tag.Get("former") == "absent"
			fields = append(fields, field{strings.ToLower(name), f.Type, !optional})
		}
	}
	fieldsByType.Store(t, fields)
	return fields
}
