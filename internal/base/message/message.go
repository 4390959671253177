// Package message builds text that refers to settings, so that the command line and the web UI can each name a
// setting in their own way. A reference is an argument of the format:
//
//	message.ErrorIn("replicas", "%d exceeds the number of nodes: raise %v", n, message.Setting("nodes"))
//
// The command line prints this as "… raise --nodes", and the web UI as "… raise “Nodes”". String and Error give
// the command line's text, which is also the one that results store. The web UI's Renderer is in
// cmd/internal/webtext.
//
// A reference is lost if it is formatted with package fmt, with one exception: Of recovers the references of an
// error that was wrapped with %w. tools/lint reports that mistake, and flags that are written as literal text.
package message

import (
	"fmt"
	"slices"
	"strings"
)

// Message is a sequence of literal text and references. The zero value is the empty message.
type Message []Part

// Part is one piece of a message.
type Part struct {
	Kind  Kind
	Text  string   // the literal text, or the name of what the part refers to
	Value string   // the value of a setting or an option; "" if the part only names it
	Only  FrontEnd // if set, the other front end omits the part
}

// Kind is the type of a Part.
type Kind uint8

// The kinds of parts. Each has a function that creates it.
const (
	KindText Kind = iota
	KindSetting
	KindOption
	KindSyntax
)

// FrontEnd is a program that shows messages.
type FrontEnd uint8

// The front ends.
const (
	CommandLine FrontEnd = iota + 1
	Browser
)

// Text returns a message without references.
func Text(text string) Message {
	if text == "" {
		return nil
	}
	return Message{{Kind: KindText, Text: text}}
}

// Restore returns m if text is its rendering, and otherwise text without references. It serves a string field that has its
// message beside it, which is absent if the field was read from a file, and outdated if it has been assigned since.
func Restore(text string, m Message) Message {
	if m.String() == text {
		return m
	}
	return Text(text)
}

// Setting refers to a setting of a run by the name that users see, such as "mpl".
func Setting(name string) Message { return SettingValue(name, "") }

// SettingValue refers to a setting with a value. A protocol's parameter is a value of the setting "param".
func SettingValue(name, value string) Message {
	return Message{{Kind: KindSetting, Text: name, Value: value}}
}

// Name is like SettingValue, except that the command line shows no dashes, as in "retry fixed". value may be "".
func Name(setting, value string) Message {
	return Either(Text(strings.TrimSuffix(setting+" "+value, " ")), SettingValue(setting, value))
}

// Option refers to a flag that is not a setting, such as "budget" of simulate tune.
func Option(name string) Message { return OptionValue(name, "") }

// OptionValue refers to an option with a value.
func OptionValue(name, value string) Message {
	return Message{{Kind: KindOption, Text: name, Value: value}}
}

// Syntax refers to a form of a value, such as FILE#NUMBER, for which the web UI may have a separate field.
func Syntax(form string) Message { return Message{{Kind: KindSyntax, Text: form}} }

// CommandLineOnly returns text that the web UI omits, such as a clause on a command that it does not have.
func CommandLineOnly(text string) Message { return Either(Text(text), nil) }

// Either returns a phrase whose grammar differs between the front ends.
func Either(commandLine, browser Message) Message {
	return slices.Concat(commandLine.only(CommandLine), browser.only(Browser))
}

func (m Message) only(f FrontEnd) (restricted Message) {
	for _, p := range m {
		if p.ShownBy(f) {
			p.Only = f
			restricted = append(restricted, p)
		}
	}
	return restricted
}

// ShownBy reports whether a front end shows the part.
func (p Part) ShownBy(f FrontEnd) bool { return p.Only == 0 || p.Only == f }

// Use returns the advice to give a setting a value: "use --mpl 2", or "set “Multiprogramming level” to 2". value may be "".
func Use(name, value string) Message {
	set := Sprintf("set %v", Setting(name))
	if value != "" {
		set = Sprintf("%v to %s", set, value)
	}
	return Either(Sprintf("use %v", SettingValue(name, value)), set)
}

// Join concatenates messages, with a separator between them.
func Join(messages []Message, separator string) (joined Message) {
	for i, m := range messages {
		if i > 0 {
			joined = append(joined, Text(separator)...)
		}
		joined = append(joined, m...)
	}
	return joined
}

// String returns the text for the command line.
func (m Message) String() string { return Renderer(nil).Render(m) }

// Strings returns the text of each message for the command line.
func Strings(messages []Message) []string { return Renderer(nil).RenderAll(messages) }

// Renderer returns the text of a part in one front end. The nil Renderer is that of the command line.
type Renderer func(Part) string

// Render returns the text of a message.
func (r Renderer) Render(m Message) string {
	if r == nil {
		r = onCommandLine
	}
	var b strings.Builder
	for _, p := range m {
		b.WriteString(r(p))
	}
	return b.String()
}

// Sprintf formats a message and renders it.
func (r Renderer) Sprintf(format string, args ...any) string {
	return r.Render(Sprintf(format, args...))
}

// RenderAll returns the text of each message.
func (r Renderer) RenderAll(messages []Message) (texts []string) {
	for _, m := range messages {
		texts = append(texts, r.Render(m))
	}
	return texts
}

func onCommandLine(p Part) string {
	switch {
	case !p.ShownBy(CommandLine):
		return ""
	case p.Kind == KindText, p.Kind == KindSyntax:
		return p.Text
	case p.Value == "":
		return "--" + p.Text
	default:
		return fmt.Sprintf("--%s %s", p.Text, p.Value)
	}
}
