package testbed

import (
	"maps"
	"math"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
)

// This file makes the values that a header derives from a macro follow the flag that overrides the macro.

// follow redefines a macro as the user's value of a setting, divided by per and rounded up. Of several values, it
// takes the largest, since all runs share one conversion.
func (h *header) follow(name, key string, per int64) {
	n := h.largest(key)
	if n == 0 {
		return
	}
	h.reportCondition(name, key)
	h.source.macros[name] = &macro{body: format(math.Ceil(n / float64(per))), used: true}
	h.followed = append(h.followed, key)
}

// reportCondition notes that an #if has used the file's value of a macro that the user overrides.
func (h *header) reportCondition(name, key string) {
	if h.overridden(key) && h.has(name) && h.source.macros[name].tested {
		h.approximatef("#if conditions use the file's %s, not %v", name, reference(key))
	}
}

// reportSweeps notes the settings that would differ between the values of a flag, but are the same in all runs.
func reportSweeps(c *conversion, text string) {
	for _, key := range c.followed {
		values := c.overrides[key]
		if len(values) == 1 || c.err != nil {
			continue
		}
		smallest := &conversion{overrides: maps.Clone(c.overrides)}
		smallest.overrides[key] = []string{format(slices.Min(c.numbers(key)))}
		convertHeader(smallest, text)
		var derived []message.Message
		for _, s := range c.Settings {
			if !slices.Contains(smallest.Settings, s) {
				derived = append(derived, reference(s.Key))
			}
		}
		if derived != nil {
			c.approximatef("all runs derive %v from the largest value of %v, %s; give one value at a time for them to follow it",
				message.Join(derived, ", "), reference(key), format(c.largest(key)))
		}
	}
}

// reference refers to the setting of a Setting.Key, or names its parameter.
func reference(key string) message.Message {
	if i := strings.LastIndex(key, "."); i >= 0 {
		return message.Text(key[i+1:])
	}
	return message.Setting(names.Shown(key))
}
