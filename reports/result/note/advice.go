package note

import (
	"slices"

	"interleave/internal/base/message"
)

// Change is a setting that a note advises changing.
type Change struct {
	Setting string `json:"setting"`         // the name of a flag, without dashes
	Value   string `json:"value,omitempty"` // its new value, as on the command line; none if the flag should be omitted
}

// Changes is one piece of advice: settings to change together. It is nil if there is no advice.
type Changes []Change

// Set returns a copy of c with the advice to give a setting a value.
func (c Changes) Set(setting, value string) Changes {
	return append(slices.Clip(c), Change{setting, value})
}

// Omit returns c with the advice to omit a setting.
func (c Changes) Omit(setting string) Changes { return c.Set(setting, "") }

// Message lists the changes, as in "--retry immediate without --backoff and --max-attempts".
func (c Changes) Message() message.Message {
	var set, omitted []message.Message
	for _, x := range c {
		switch x.Value {
		case "":
			omitted = append(omitted, message.Setting(x.Setting))
		case "true": // a boolean flag takes no separate value
			set = append(set, message.Setting(x.Setting))
		default:
			set = append(set, message.SettingValue(x.Setting, x.Value))
		}
	}
	if omitted == nil {
		return message.Join(set, " ")
	}
	return message.Join(append(set, message.Sprintf("without %v", message.Join(omitted, " and "))), " ")
}

// String returns the flags that make the changes.
func (c Changes) String() string { return c.Message().String() }

// Advise returns the changes as an instruction. On the command line, that is the verb followed by the flags. In the
// web UI, it is a step for each setting, as in "set “Retry policy” to immediate and clear “First backoff”".
func (c Changes) Advise(verb string) message.Message {
	var steps []message.Message
	for _, x := range c {
		if x.Value == "" {
			steps = append(steps, message.Sprintf("clear %v", message.Setting(x.Setting)))
		} else {
			steps = append(steps, message.Sprintf("set %v to %s", message.Setting(x.Setting), x.Value))
		}
	}
	return message.Either(message.Sprintf("%s %v", verb, c.Message()), message.Join(steps, " and "))
}
