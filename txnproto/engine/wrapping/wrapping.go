// Package wrapping finds the optional methods that a controller loses by embedding a txnproto.Controller instead of a
// txnproto.Wrapper. Such a controller is correct in many runs, so it is an error only once a lost method is needed.
package wrapping

import (
	"reflect"

	"interleave/internal/base/userbug"
	"interleave/txnproto"
)

// Lost names the methods that c has lost, among those whose absence changes a run without failing it at once.
func Lost(c txnproto.Controller) (methods []string) {
	add := func(method string, lost bool) {
		if lost {
			methods = append(methods, method)
		}
	}
	add("Recover", loses[txnproto.Recoverer](c))
	add("Performed", loses[txnproto.OpObserver](c))
	add("OldestRead", loses[txnproto.Keeper](c))
	add("RollbackTo", loses[txnproto.Savepointer](c))
	add("Begin", loses[txnproto.Beginner](c))
	return methods
}

// Recoverer returns what restores a prepared branch for c, if anything does. It panics with a bug of the protocol if c
// has lost Recover, because the writes of the branch would go unprotected.
func Recoverer(c txnproto.Controller) (txnproto.Recoverer, bool) {
	if loses[txnproto.Recoverer](c) {
		panic(userbug.Errorf("the controller %T hides the method Recover of the one that it embeds,\nand a new leader needs it.\n%s", c, userbug.WrapperHint))
	}
	return txnproto.As[txnproto.Recoverer](c)
}

// Hint returns what to append to an error about the missing methods of T, or "" unless c has lost them.
func Hint[T any](c txnproto.Controller) string {
	if !loses[T](c) {
		return ""
	}
	return ".\n" + userbug.WrapperHint
}

func loses[T any](c txnproto.Controller) bool {
	if _, kept := txnproto.As[T](c); kept {
		return false
	}
	for ; c != nil; c = embedded(c) {
		if _, ok := c.(T); ok {
			return true
		}
	}
	return false
}

// embedded returns the controller that c embeds, or nil.
func embedded(c txnproto.Controller) txnproto.Controller {
	v := reflect.Indirect(reflect.ValueOf(c))
	if v.Kind() != reflect.Struct {
		return nil
	}
	field, ok := v.Type().FieldByName("Controller")
	if !ok || !field.Anonymous {
		return nil
	}
	v, err := v.FieldByIndexErr(field.Index)
	if err != nil { // The field is behind a nil pointer.
		return nil
	}
	inner, _ := v.Interface().(txnproto.Controller)
	return inner
}
