// Package webapi is the protocol between the web UI's JavaScript and the simulator, which runs in a web worker
// or in a worker process.
//
// Each view has a Go package that provides its methods. The page sends {"method": name, "params": {…}}, and receives
// {"result": …} or {"error": text}. Package webtypes derives the TypeScript declarations from the same Go types, so the
// type checker finds a field that only one side has.
package webapi

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"interleave/cmd/internal/webtext"
	"interleave/internal/base/process"
)

// Progress receives the completed fraction of a call, from 0 to 1. A method may call it often.
type Progress func(fraction float64)

// Throttle returns a Progress that calls report at most 20 times a second.
func Throttle(report Progress) Progress {
	last := time.Now()
	return func(fraction float64) {
		if time.Since(last) >= 50*time.Millisecond {
			last = time.Now()
			report(fraction)
		}
	}
}

// A Method is a function that the page can call.
type Method struct {
	Name           string
	Params, Result reflect.Type

	call func(context.Context, json.RawMessage, Progress) (any, error)
}

// NewMethod returns the method that calls f. By convention, name begins with the view, as in "watch.compare".
func NewMethod[P, R any](name string, f func(context.Context, P, Progress) (*R, error)) Method {
	call := func(ctx context.Context, encoded json.RawMessage, progress Progress) (any, error) {
		var params P
		if err := json.Unmarshal(encoded, &params); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		return f(ctx, params, progress)
	}
	return Method{Name: name, Params: reflect.TypeFor[P](), Result: reflect.TypeFor[R](), call: call}
}

type request struct {
	Method string          `json:"method"`
	Params json.RawMessage `json:"params"`
}

type response struct {
	Result json.RawMessage `json:"result,omitempty"`
	Error  string          `json:"error,omitempty"`
}

// Serve calls the method that a request names, and returns the response. Both are JSON.
func Serve(ctx context.Context, methods []Method, request string, progress Progress) string {
	var r response
	var err error
	if r.Result, err = dispatch(ctx, methods, request, progress); err != nil {
		r.Error = webtext.Error(err)
		if errors.Is(err, process.Refusal) {
			r.Error += " (the web UI has no access to files: use the command line)"
		}
	}
	encoded, _ := json.Marshal(r) // The result is valid JSON already.
	return string(encoded)
}

func dispatch(ctx context.Context, methods []Method, text string, progress Progress) ([]byte, error) {
	var r request
	if err := json.Unmarshal([]byte(text), &r); err != nil {
		return nil, fmt.Errorf("request: %w", err)
	}
	i := slices.IndexFunc(methods, func(m Method) bool { return m.Name == r.Method })
	if i < 0 {
		return nil, fmt.Errorf("request: method %q does not exist", r.Method)
	}
	result, err := methods[i].call(ctx, r.Params, progress)
	if err != nil {
		return nil, err
	}
	return Marshal(result)
}

// Marshal returns the JSON of what pointer points to. It first replaces each nil slice in that value with an empty one,
// so that the page never gets null for a list. It does not look into maps and interfaces.
func Marshal(pointer any) ([]byte, error) {
	fillSlices(reflect.ValueOf(pointer))
	return json.Marshal(pointer)
}

func fillSlices(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		fillSlices(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); (f.IsExported() || f.Anonymous) && f.Tag.Get("json") != "-" {
				fillSlices(v.Field(i))
			}
		}
	case reflect.Slice:
		if v.IsNil() && v.CanSet() {
			v.Set(reflect.MakeSlice(v.Type(), 0, 0))
		}
		for i := 0; i < v.Len() && v.Type().Elem().Kind() != reflect.Uint8; i++ {
			fillSlices(v.Index(i))
		}
	default: // It contains no slice.
	}
}
