package settings

import (
	"bytes"
	"encoding/json/jsontext"
	"maps"
	"slices"
	"strings"
)

// Spec has the text of the settings and parameters that the field spec of a result states.
type Spec struct {
	text   map[string]string   // by the name of a setting, or by the short and the qualified name of a parameter
	order  []string            // the names of the settings
	params map[string][]string // the sorted names of the parameters, by the setting that holds them
}

// ParseSpec reads a JSON object of settings. It accepts any name, because a later release may have written it. Anything
// other than an object states no setting.
func ParseSpec(object []byte) Spec {
	const usualSettings = 128
	s := Spec{text: make(map[string]string, usualSettings), params: map[string][]string{}}
	holders := map[string]map[string]string{}
	eachMember(object, func(name string, value jsontext.Value) {
		s.order = append(s.order, name)
		if value.Kind() != jsontext.KindBeginObject {
			s.text[name] = textOf(value)
			return
		}
		holders[name] = map[string]string{}
		eachMember(value, func(param string, value jsontext.Value) { holders[name][param] = textOf(value) })
	})
	// If a protocol and a workload have a parameter of the same name, the workload's is added last, and wins.
	for _, holder := range slices.Sorted(maps.Keys(holders)) {
		s.addParams(holder, holders[holder])
	}
	return s
}

// addParams adds the parameters that a setting holds. The text of that setting lists them all.
func (s *Spec) addParams(holder string, values map[string]string) {
	s.params[holder] = slices.Sorted(maps.Keys(values))
	var pairs []string
	for _, name := range s.params[holder] {
		pairs = append(pairs, name+"="+values[name])
		s.text[holder+"."+name] = values[name]
		if !slices.Contains(s.order, name) {
			s.text[name] = values[name]
		}
	}
	s.text[holder] = strings.Join(pairs, ", ")
}

// Text returns the value of a setting, or "" if the spec does not state it.
func (s *Spec) Text(name string) string { return s.text[name] }

// eachMember calls visit for the members of a JSON object, up to the first error. The value is valid only during the call.
func eachMember(object []byte, visit func(name string, value jsontext.Value)) {
	d := jsontext.NewDecoder(bytes.NewBuffer(object), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	if t, err := d.ReadToken(); err != nil || t.Kind() != jsontext.KindBeginObject {
		return
	}
	for d.PeekKind() == jsontext.KindString {
		key, err := d.ReadToken()
		if err != nil {
			return
		}
		name := key.String()
		value, err := d.ReadValue()
		if err != nil {
			return
		}
		visit(name, value)
	}
}

// textOf returns a JSON string without its quotes, null as "", and any other value as it is written.
func textOf(value jsontext.Value) string {
	switch value.Kind() {
	case jsontext.KindString:
		text, _ := jsontext.AppendUnquote(nil, value) // Invalid UTF-8 is replaced.
		return string(text)
	case jsontext.KindNull:
		return ""
	default:
		return string(value)
	}
}
