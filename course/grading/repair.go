package grading

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"interleave/internal/base/lazyregexp"
)

var textSuffix = lazyregexp.New(`(?i)(\.(?:py|java|cpp|cc|hpp|h))\.txt$`)

// sourceName removes the extension that Notepad and some browsers add to a source.
func sourceName(path string) string { return textSuffix().ReplaceAllString(path, "$1") }

var javaPackage = lazyregexp.New(`(?m)^[ \t]*package\s+([\w.]+)\s*;`)

// repairs returns the new text of each source beside a protocol that needs one, because of its editor and not of its author:
// it has a byte order mark, or is in a package of Java. No line changes its number.
func repairs(main string, files []string) (map[string]string, error) {
	repaired := map[string]string{}
	for _, path := range files {
		if filepath.Dir(path) != filepath.Dir(main) || filepath.Ext(path) != filepath.Ext(main) || isProgram(path) {
			continue
		}
		text := textOf(path)
		if text != "" && hasByteOrderMark(path) {
			repaired[path] = text
		}
		m := javaPackage().FindStringSubmatch(text)
		if m == nil || !strings.EqualFold(filepath.Ext(path), ".java") {
			continue
		}
		ownImport := regexp.MustCompile(`\bimport\s+` + regexp.QuoteMeta(m[1]) + `\.(?:\w+|\*)\s*;`)
		repaired[path] = ownImport.ReplaceAllString(strings.Replace(text, m[0], "", 1), "")
	}
	if !javaPackage().MatchString(textOf(main)) {
		return repaired, nil
	}
	// The library is in no package, and only such classes can use it. They cannot be imported.
	for _, path := range files {
		m := javaPackage().FindStringSubmatch(textOf(path))
		if m != nil && regexp.MustCompile(`\bimport\s+(?:static\s+)?`+regexp.QuoteMeta(m[1])+`\.`).MatchString(repaired[main]) {
			return nil, fmt.Errorf("%s is in a package, and imports from %s: want all classes in no package, like the library", printable(filepath.Base(main)), m[1])
		}
	}
	return repaired, nil
}

func hasByteOrderMark(path string) bool {
	text, _ := os.ReadFile(path) // Then it cannot be repaired either.
	isUTF16 := strings.HasPrefix(string(text), "\xff\xfe") || strings.HasPrefix(string(text), "\xfe\xff")
	return isUTF16 || strings.HasPrefix(string(text), "\ufeff") && strings.EqualFold(filepath.Ext(path), ".java")
}
