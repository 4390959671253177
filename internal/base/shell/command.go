package shell

import (
	"slices"
	"strings"
)

// Command is a command line in which every flag has a value, as in those that results store. It keeps the spelling of
// each flag, because stored keys are derived from that text. Its methods return changed copies.
type Command struct {
	Program string // the text before the first flag, such as "simulate run"
	Flags   []Flag
}

// Flag is --name value, or --name=value.
type Flag struct {
	Name, Value string // without dashes and quotes
	text        string // as written, with the space before it
}

// ParseCommand divides a command into its flags. String returns the same text, even if that is malformed.
func ParseCommand(text string) (c Command) {
	start, end, needsValue := 0, 0, false
	written := &c.Program // receives the text from start to the next flag
	for word, wordEnd := range words(text) {
		if needsValue {
			c.Flags[len(c.Flags)-1].Value, needsValue = word, false
		} else if flag, ok := strings.CutPrefix(word, "--"); ok {
			*written, start = text[start:end], end
			name, value, hasValue := strings.Cut(flag, "=")
			c.Flags, needsValue = append(c.Flags, Flag{Name: name, Value: value}), !hasValue
			written = &c.Flags[len(c.Flags)-1].text
		}
		end = wordEnd
	}
	*written = text[start:]
	return c
}

// String returns the command line.
func (c Command) String() string {
	var b strings.Builder
	b.WriteString(c.Program)
	for _, f := range c.Flags {
		b.WriteString(f.text)
	}
	return b.String()
}

// Has reports whether the command has a flag.
func (c Command) Has(name string) bool {
	return slices.ContainsFunc(c.Flags, func(f Flag) bool { return f.Name == name })
}

// Without removes a flag.
func (c Command) Without(name string) Command {
	c.Flags = slices.DeleteFunc(slices.Clone(c.Flags), func(f Flag) bool { return f.Name == name })
	return c
}

// With appends a flag, and removes any other of that name.
func (c Command) With(name, value string) Command {
	c = c.Without(name)
	c.Flags = append(c.Flags, Flag{name, value, " " + Join("--"+name, value)})
	return c
}

// Edited replaces the value of a flag by a function of it, and keeps its position.
func (c Command) Edited(name string, edit func(value string) string) Command {
	c.Flags = slices.Clone(c.Flags)
	for i, f := range c.Flags {
		if f.Name != name {
			continue
		}
		if value := edit(f.Value); value != f.Value {
			c.Flags[i] = Flag{name, value, " " + Join("--"+name, value)}
		}
	}
	return c
}

// Renamed gives a flag another name.
func (c Command) Renamed(old, new string) Command {
	c.Flags = slices.Clone(c.Flags)
	for i, f := range c.Flags {
		if f.Name == old {
			c.Flags[i] = Flag{new, f.Value, strings.Replace(f.text, old, new, 1)}
		}
	}
	return c
}
