package message

import (
	"fmt"
	"slices"
	"strconv"

	"interleave/internal/base/lazyregexp"
)

// Sprintf is like fmt.Sprintf, but keeps the references of the arguments that are messages or errors. Their verb
// should be %v or %s. It does not support * as a width or precision.
func Sprintf(format string, args ...any) Message {
	if !slices.ContainsFunc(args, func(arg any) bool { _, ok := asMessage(arg); return ok }) {
		return Text(fmt.Sprintf(format, args...))
	}
	return interpolate(format, args)
}

// directive matches a directive of package fmt, with its flags, its explicit argument index and its verb.
var directive = lazyregexp.New(`%([-+# 0-9.]*)(?:\[([1-9]\d*)\])?([a-zA-Z%])`)

// interpolate formats one directive at a time, so that a message among args stays a sequence of parts.
func interpolate(format string, args []any) (m Message) {
	literals, next := directive().Split(format, -1), 0
	for i, match := range directive().FindAllStringSubmatch(format, -1) {
		flags, index, verb := match[1], match[2], match[3]
		m = append(m, Text(literals[i])...)
		if verb == "%" {
			m = append(m, Text("%")...)
			continue
		}
		if n, err := strconv.Atoi(index); err == nil {
			next = n - 1
		}
		m = append(m, formatArg(flags, verb, args[next])...)
		next++
	}
	return append(m, Text(literals[len(literals)-1])...)
}

func formatArg(flags, verb string, arg any) Message {
	if verb == "w" {
		verb = "v"
	}
	if m, ok := asMessage(arg); ok && flags == "" && (verb == "v" || verb == "s") {
		return m
	}
	return Text(fmt.Sprintf("%"+flags+verb, arg))
}

func asMessage(arg any) (m Message, ok bool) {
	switch arg := arg.(type) {
	case Message:
		return arg, true
	case error:
		return Of(arg), true
	default:
		return nil, false
	}
}
