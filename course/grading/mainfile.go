package grading

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/txnproto/external"
)

var errNoProtocol = errors.New("it has no .py, .java or .cpp file of its own")

var (
	// copyNumber matches what browsers and file managers add to the second file of a name.
	copyNumber = lazyregexp.New(`(?i)(?: ?\(\d+\)|-\d{1,2}|(?: -)? copy(?: \d+)?)(\.\w+)$`)
	// classHeading matches the name of a class, and that of its base class.
	classHeading = lazyregexp.New(`\b(?:class|struct) (\w+)\s*(?:\(|extends |: ?(?:public )?)(?:\w+\.)?(\w+)`)
	testName     = lazyregexp.New(`^[Tt]ests?(?:$|[^a-z])|(?:[^a-z]t|T)ests?$`)
)

func originalName(path string) string {
	return copyNumber().ReplaceAllString(filepath.Base(path), "$1")
}

func isSource(path string) bool { return external.IsSource(originalName(path)) }

// mainFile returns the protocol among a student's files, which are below root. It chooses only where the choice is certain,
// because to grade a base class or an earlier version would be worse than to ask.
func mainFile(root string, files []string) (string, error) {
	candidates := matching(files, isSource)
	if candidates == nil {
		candidates = matching(files, isProgram)
	}
	prefer := func(matches func(string) bool) {
		if some := matching(candidates, matches); some != nil {
			candidates = some
		}
	}
	prefer(func(path string) bool { return !testName().MatchString(stem(path)) || wordsOf(path)["Controller"] })
	prefer(func(path string) bool { return !isStarter(path) })
	prefer(func(path string) bool { return strings.EqualFold(stem(originalName(path)), "protocol") })
	// A file that uses a controller may derive the protocol from it.
	controllers := matching(candidates, func(path string) bool { return wordsOf(path)["Controller"] })
	prefer(func(path string) bool {
		words := wordsOf(path)
		return slices.ContainsFunc(controllers, func(controller string) bool { return path == controller || words[stem(controller)] })
	})
	prefer(func(path string) bool { return !testName().MatchString(stem(path)) })
	prefer(func(path string) bool {
		return slices.ContainsFunc(candidates, func(base string) bool { return base != path && derives(path, base) })
	})
	if len(candidates) == 0 {
		return "", errNoProtocol
	}
	first := candidates[0]
	if i := slices.IndexFunc(candidates[1:], func(other string) bool { return !isCopy(first, other) }); i >= 0 {
		return "", fmt.Errorf("it has %d candidates, such as %s and %s: want exactly one that is called protocol",
			len(candidates), printable(within(root, first)), printable(within(root, candidates[i+1])))
	}
	return first, nil
}

// derives reports whether a file has a subclass of a class of the file base, and names that file.
func derives(path, base string) bool {
	if !wordsOf(path)[stem(base)] {
		return false
	}
	declared := map[string]bool{}
	for _, heading := range classHeading().FindAllStringSubmatch(textOf(base), -1) {
		declared[heading[1]] = true
	}
	return slices.ContainsFunc(classHeading().FindAllStringSubmatch(textOf(path), -1), func(heading []string) bool { return declared[heading[2]] })
}

// isCopy reports whether two protocols have the same text, and so have the files that they use.
func isCopy(a, b string) bool {
	return slices.EqualFunc(withNeighbours(a), withNeighbours(b), func(a, b string) bool { return sumOf(a) == sumOf(b) })
}

func isStarter(path string) bool {
	return external.IsStarter(path, javaPackage().ReplaceAllString(textOf(path), ""))
}

func matching(paths []string, matches func(string) bool) (all []string) {
	for _, path := range paths {
		if matches(path) {
			all = append(all, path)
		}
	}
	return all
}
