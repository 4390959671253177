package testbed

import (
	"math"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
)

// This file makes the values that a header derives from a macro follow the flag that overrides the macro.

// follow redefines a macro as the user's value of a setting, divided by per and rounded up.
func (h *header) follow(name, key string, per int64) {
	n := h.givenNumber(key)
	if n == 0 {
		return
	}
	h.reportCondition(name, key)
	h.source.macros[name] = &macro{body: format(math.Ceil(n / float64(per))), used: true}
}

// reportCondition notes that an #if has used the file's value of a macro that the user overrides.
func (h *header) reportCondition(name, key string) {
	if h.overridden(key) && h.has(name) && h.source.macros[name].tested {
		h.approximatef("#if conditions use the file's %s, not %v", name, reference(key))
	}
}

// reference refers to the setting of a Setting.Key, or names its parameter.
func reference(key string) message.Message {
	if i := strings.LastIndex(key, "."); i >= 0 {
		return message.Text(key[i+1:])
	}
	return message.Setting(names.Shown(key))
}
