package external

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"

	"interleave/internal/base/lazyregexp"
)

// Starter is a small protocol that passes the tests, for the user to edit.
type Starter struct {
	Text string
	// LibraryPath is the place of Library, where the compiler or the editor finds it.
	LibraryPath, Library string
	// Build is the command that builds the protocol, or "" if it needs none.
	Build string
	// Protocol is the value of --protocol that runs it.
	Protocol string
}

var javaIdentifier = lazyregexp.New(`^[A-Za-z_][A-Za-z0-9_]*$`)

// NewStarter returns the starter for a path, in the language of its extension.
func NewStarter(path string) (*Starter, error) {
	l, name := languageOf(path), stem(filepath.Base(path))
	switch {
	case l == executable:
		return nil, fmt.Errorf("%q is not allowed: want a name that ends in .py, .java or .cpp, such as my2pl.py", path)
	case IsLibrary(path):
		return nil, fmt.Errorf("%q is the name of the library: want another, such as my2pl%s", path, filepath.Ext(path))
	case l == java && !javaIdentifier().MatchString(name):
		return nil, fmt.Errorf("%q cannot name a Java class: want a letter and then letters or digits, such as My2pl.java", path)
	}
	if err := checkFileName(path); err != nil {
		return nil, err
	}
	s := &Starter{Text: libraryFile(l.starterName), LibraryPath: filepath.Join(filepath.Dir(path), l.libraryName), Library: libraryFile(l.libraryName), Protocol: path}
	if filepath.Base(path) == path {
		s.Protocol = "./" + path
	}
	switch l {
	case java:
		s.Text = strings.ReplaceAll(s.Text, "Starter", name)
	case cpp:
		s.Build, s.Protocol = buildCommand(path), executableOf(path)
	}
	return s, nil
}

var (
	commentOrSpace = lazyregexp.New(`(?s:""".*?"""|/\*.*?\*/)|(?:#|//).*|[\s\x{FEFF}]`)
	className      = lazyregexp.New(`(?m)^(?:public )?(?:class|struct) (\w+)`)
)

// IsStarter reports whether the text of a file is the starter's, apart from its comments, its spaces and the name of its class.
func IsStarter(path, text string) bool {
	bare := func(code string) string {
		if found := className().FindStringSubmatch(code); found != nil {
			code = regexp.MustCompile(`\b`+found[1]+`\b`).ReplaceAllString(code, "")
		}
		return commentOrSpace().ReplaceAllString(code, "")
	}
	l := languageOf(path)
	return l != executable && bare(text) == bare(libraryFile(l.starterName))
}
