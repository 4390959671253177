package reportjson

import (
	"bytes"
	"encoding"
	jsonv1 "encoding/json"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
)

// strict reads what encoding/json writes. It refuses two things that would silently change a metric: a repeated field,
// and null in place of a value. JavaScript, jq and pandas all write null for a number that they lack.
var strict = json.JoinOptions(
	jsonv1.DefaultOptionsV1(),
	jsonv1.ReportErrorsWithLegacySemantics(false),
	jsontext.AllowDuplicateNames(false),
	json.WithUnmarshalers(json.UnmarshalFromFunc(refuseNull)),
)

// refuseNull leaves every value to the decoder, except a null that the type behind the pointer cannot represent.
func refuseNull(d *jsontext.Decoder, pointer any) error {
	if d.PeekKind() != jsontext.KindNull {
		return errors.ErrUnsupported
	}
	switch t := reflect.TypeOf(pointer).Elem(); t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map, reflect.Interface:
		return errors.ErrUnsupported
	default:
		return &json.SemanticError{JSONKind: jsontext.KindNull, GoType: t}
	}
}

// NewDecoder returns a decoder with the rules of Decode, for a file that is too large to hold. Pass its errors to Explain.
func NewDecoder(r io.Reader) *jsontext.Decoder { return jsontext.NewDecoder(r, strict) }

// Decode reads stored JSON into the value that v points to. Its errors are worded for users.
func Decode(text []byte, v any) error {
	return Explain(json.Unmarshal(text, v, strict), func(offset int64) int {
		return 1 + bytes.Count(text[:min(offset, int64(len(text)))], []byte{'\n'})
	})
}

// FieldError is a field whose value cannot be read.
type FieldError struct {
	Path    []string // the names and indexes that lead to the field
	Problem string
}

// Error implements error.
func (e *FieldError) Error() string {
	if len(e.Path) == 0 {
		return e.Problem
	}
	return fmt.Sprintf("%.80s: %s", input.Printable(strings.Join(e.Path, ".")), e.Problem)
}

// Explain rewords an error of a decoder for users, as a *FieldError if it concerns a field. It returns any other error
// unchanged. lineAt returns the number of the line that has the byte at an offset.
func Explain(err error, lineAt func(offset int64) int) error {
	syntax, invalid := errors.AsType[*jsontext.SyntacticError](err)
	mismatch, unexpected := errors.AsType[*json.SemanticError](err)
	switch {
	case invalid && errors.Is(err, jsontext.ErrDuplicateName):
		return &FieldError{slices.Collect(syntax.JSONPointer.Tokens()), "the field is given twice"}
	case invalid && errors.Is(err, io.ErrUnexpectedEOF):
		return errors.New("invalid JSON: the text is truncated")
	case invalid:
		return fmt.Errorf("line %d: invalid JSON: %w", lineAt(syntax.ByteOffset), syntax.Err)
	case unexpected:
		return &FieldError{slices.Collect(mismatch.JSONPointer.Tokens()), problemOf(mismatch)}
	default:
		return err
	}
}

var kindNames = map[jsontext.Kind]string{
	jsontext.KindNull: "null", jsontext.KindFalse: "false", jsontext.KindTrue: "true", jsontext.KindString: "string",
	jsontext.KindNumber: "number", jsontext.KindBeginArray: "array", jsontext.KindBeginObject: "object",
}

// problemOf names the value that was found, and what is allowed.
func problemOf(e *json.SemanticError) string {
	found := strings.TrimSpace(fmt.Sprintf("%s %.40s", kindNames[e.JSONKind], input.Printable(string(e.JSONValue))))
	switch {
	case errors.Is(e.Err, strconv.ErrRange):
		return fmt.Sprintf("the %s is out of range", found)
	case e.JSONKind == jsontext.KindString && e.Err != nil: // The type has refused the text, and says why.
		return input.Printable(e.Err.Error())
	case e.GoType == nil:
		return "unexpected " + found
	default:
		return fmt.Sprintf("unexpected %s: want %s", found, allowed(e.GoType))
	}
}

// allowed describes the JSON values of a Go type.
func allowed(t reflect.Type) string {
	zero := reflect.Zero(t)
	switch kind := t.Kind(); {
	case kind == reflect.String, reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextUnmarshaler]()):
		return "a string"
	case kind == reflect.Bool:
		return "true or false"
	case zero.CanInt():
		return "a whole number"
	case zero.CanUint():
		return "a whole number of at least 0"
	case zero.CanFloat():
		return "a number"
	case kind == reflect.Slice:
		return "an array"
	default:
		return "an object"
	}
}
