package message

import "slices"

// Catalog keeps the references of messages that must be held as strings, because a released type or a stored format
// has a string in that place. It maps the command line's text to the message. The zero value is empty.
type Catalog map[string]Message

// Add records m, and returns the string that stands for it.
func (c *Catalog) Add(m Message) string {
	text := m.String()
	if slices.ContainsFunc(m, func(p Part) bool { return p.Kind != KindText || p.Only != 0 }) {
		if *c == nil {
			*c = Catalog{}
		}
		(*c)[text] = m
	}
	return text
}

// Lookup returns the message for which Add returned text. Any other text, such as that of another module or of a
// file, has no references.
func (c Catalog) Lookup(text string) Message {
	if m, ok := c[text]; ok {
		return m
	}
	return Text(text)
}
