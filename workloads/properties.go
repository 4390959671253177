package workloads

import (
	"fmt"
	"strconv"
	"strings"
)

// property is one line of a property file.
type property struct {
	name, value string
	line        int
}

func (p property) want(allowed string) error {
	return fmt.Errorf("%s is %q: want %s", p.name, p.value, allowed)
}

// parseProperties reads Java's property format: name and value separated by =,
// : or blanks; # and ! begin a comment line; a backslash at the end of a line
// continues it, elsewhere it escapes the next character. The line of a property
// is the one it begins in.
func parseProperties(text string) ([]property, error) {
	var props []property
	lines := strings.Split(text, "\n")
	for i := 0; i < len(lines); i++ {
		line := strings.TrimLeft(lines[i], " \t\f")
		if line == "" || line[0] == '#' || line[0] == '!' {
			continue
		}
		p := property{line: i + 1}
		for continued(line) && i+1 < len(lines) {
			i++
			line = line[:len(line)-1] + strings.TrimLeft(lines[i], " \t\f")
		}
		var err error
		if p.name, p.value, err = splitProperty(line); err != nil {
			return nil, fmt.Errorf("%d: %w", p.line, err)
		}
		props = append(props, p)
	}
	return props, nil
}

// continued reports whether line ends with a backslash that is not escaped itself.
func continued(line string) bool {
	return (len(line)-len(strings.TrimRight(line, `\`)))%2 == 1
}

func splitProperty(line string) (name, value string, err error) {
	i := 0
	for ; i < len(line) && !strings.ContainsRune("=: \t\f", rune(line[i])); i++ {
		if line[i] == '\\' {
			i++
		}
	}
	i = min(i, len(line))
	rest := strings.TrimLeft(line[i:], " \t\f")
	if rest != "" && (rest[0] == '=' || rest[0] == ':') {
		rest = rest[1:]
	}
	name, err = unescape(line[:i])
	if err != nil {
		return "", "", err
	}
	// Java keeps blanks at the end of a value; no property of YCSB's has any.
	value, err = unescape(strings.TrimSpace(rest))
	if name == "" && err == nil {
		err = fmt.Errorf("%q: want NAME=VALUE", line)
	}
	return name, value, err
}

func unescape(s string) (string, error) {
	if !strings.Contains(s, `\`) {
		return s, nil
	}
	var b strings.Builder
	for i := 0; i < len(s); i++ {
		if s[i] != '\\' || i+1 == len(s) {
			b.WriteByte(s[i])
			continue
		}
		i++
		switch s[i] {
		case 't':
			b.WriteByte('\t')
		case 'n':
			b.WriteByte('\n')
		case 'r':
			b.WriteByte('\r')
		case 'f':
			b.WriteByte('\f')
		case 'u':
			if i+4 >= len(s) {
				return "", fmt.Errorf(`%q: \u must be followed by four hexadecimal digits`, s)
			}
			code, err := strconv.ParseUint(s[i+1:i+5], 16, 16)
			if err != nil {
				return "", fmt.Errorf(`%q: \u must be followed by four hexadecimal digits`, s)
			}
			b.WriteRune(rune(code))
			i += 4
		default:
			b.WriteByte(s[i])
		}
	}
	return b.String(), nil
}
