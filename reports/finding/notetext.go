package finding

import (
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/result/note"
)

// This file has the parts from which the table words its notes.

// template makes the message of a note.
type template func(fields) message.Message

// fields are the arguments of a note, with Detail as a message.
type fields struct {
	note.Args
	Detail message.Message
}

// Warmup is the subject of a ShortWindow note that is about the warm-up, and not about the measurement window.
const Warmup = "warm-up"

// BackoffAdvice is the part of a ShortBackoff note that also explains a livelock.
func BackoffAdvice(a note.Args) message.Message {
	return message.Sprintf("the backoff (%v) is below a network round trip (%s): %v",
		message.SettingValue(a.Setting, a.Value), rounded(a.Limit), a.Changes.Advise("try"))
}

// TimeLimitAdvice is the text of an OutlastsLimit note, which also explains a livelock.
func TimeLimitAdvice(a note.Args) message.Message {
	return message.Sprintf("a transaction outlasts the protocol's %s of %s even when it is alone; %v", a.Subject, rounded(a.Limit), a.Changes.Advise("try"))
}

func (a fields) settingValue() message.Message { return message.SettingValue(a.Setting, a.Value) }

// advice returns the changes that a note advises as an instruction, or nil if there are none.
func (a fields) advice() message.Message {
	if a.Changes == nil {
		return optional("use ", message.Text(a.Advice))
	}
	return a.Changes.Advise("use")
}

// use returns the advice at the end of a note, if there is any.
func use(a fields) message.Message { return optional(": ", a.advice()) }

func fixed(text string) template { return func(fields) message.Message { return message.Text(text) } }

func detail(prefix string) template {
	return func(a fields) message.Message { return message.Sprintf("%s%v", prefix, a.Detail) }
}

// bottleneck states what is saturated, and names the settings that determine its capacity.
func bottleneck(text string, settings ...string) template {
	return func(fields) message.Message {
		var references []message.Message
		for _, name := range settings {
			references = append(references, message.Setting(name))
		}
		return message.Sprintf("bottleneck: %s (%v)", text, message.Join(references, ", "))
	}
}

func saturatedCPUs(a fields) message.Message {
	settings := []string{"cpus"}
	if a.Value != "" {
		settings[0] = "shared-cpus"
	}
	if a.Setting != "" {
		settings = append(settings, a.Setting)
	}
	if a.Subject != "" {
		return bottleneck("the CPUs of "+a.Subject+" are saturated", settings...)(a)
	}
	return bottleneck("a node's CPUs are saturated", settings...)(a)
}

// optional puts a prefix before m, or returns nil if m is empty.
func optional(prefix string, m message.Message) message.Message {
	if len(m) == 0 {
		return nil
	}
	return message.Sprintf("%s%v", prefix, m)
}

func rounded(d time.Duration) string { return units.Duration(units.ThreeDigits(d)) }
