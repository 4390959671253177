package grading

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/outdir"
	"interleave/internal/base/protofile"
	"interleave/txnproto/external"
)

// Submission is one student's protocol.
type Submission struct {
	Name string // that of its file or directory
	// ID is Name as an identifier, and unique in the class. It names the protocol and its files of feedback.
	ID string
	// Path is that of the protocol's file or of an archive, or the name of a registered protocol. If Problem is set, it is the directory.
	Path       string
	Registered bool
	Problem    string // why the directory has no protocol, or ""

	entry string // the name of its file or directory, by which a roster knows it
	// files are all that it may use, and are below root.
	root  string
	files []string
}

// Registered returns a registered protocol as a submission.
func Registered(name string) Submission {
	return Submission{Name: name, ID: name, Path: name, Registered: true, entry: name}
}

// Single returns a file or a directory as one submission.
func Single(path string) (Submission, error) {
	info, err := os.Stat(path)
	if err != nil {
		return Submission{}, err
	}
	if isArchive(path) {
		return Submission{}, fmt.Errorf("%s: %w", path, errArchive)
	}
	s := fromFile(path)
	if info.IsDir() {
		s = fromDirectory(path)
	} else {
		s.files = withNeighbours(path)
	}
	s.ID = identifier(s.Name, nil)
	return s, nil
}

// InFolder returns a submission for each protocol and each directory in a folder, and the names of its other files. It
// leaves out directories of grades, such as out, which may be "".
func InFolder(folder, out string) (all []Submission, ignored []string, _ error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, nil, err
	}
	hasGrades := out != "" && relative(folder, out) == "." || outdir.Exists(folder, rosterFile)
	for _, e := range entries {
		path := filepath.Join(folder, e.Name())
		switch info, err := os.Stat(path); {
		case isClutter(e.Name()), hasGrades && slices.Contains([]string{csvFile, htmlFile, jsonFile, rosterFile}, e.Name()):
		case err == nil && info.IsDir():
			s := fromDirectory(path)
			holdsOut, isEmpty := out != "" && isWithin(path, out), s.Problem == noProtocol
			switch {
			case holdsOut && !isEmpty && !outdir.Exists(path, jsonFile) && !outdir.Exists(path, rosterFile):
				return nil, nil, fmt.Errorf("--out %s is part of the submission %s: want another directory", out, s.Name)
			case holdsOut, isEmpty && hasGrades && (e.Name() == feedbackDir || e.Name() == outdir.Previous):
			case isEmpty && slices.ContainsFunc(s.files, func(file string) bool { return filepath.Base(file) == jsonFile || filepath.Base(file) == rosterFile }):
				ignored = append(ignored, e.Name())
			default:
				all = append(all, s)
			}
		case external.IsLibrary(platformPrefix().ReplaceAllString(e.Name(), "$1$2")):
		case isArchive(path) && !slices.ContainsFunc(entries, func(other fs.DirEntry) bool { return other.Name() == stem(path) }):
			all = append(all, fromFile(path))
		case err == nil && (external.IsSource(path) || isProgram(path) && !hasSource(path)):
			all = append(all, fromFile(path))
		case !isProgram(path):
			ignored = append(ignored, e.Name())
		}
	}
	uses := map[string]int{}
	for _, s := range all {
		uses[s.Name]++
	}
	for i := range all {
		s := &all[i]
		if s.Problem == "" && uses[s.Name] > 1 && filepath.Dir(s.Path) == filepath.Clean(folder) {
			s.Name = printable(filepath.Base(s.Path))
		}
	}
	assignIDs(all, map[string]string{})
	return all, ignored, nil
}

// assignIDs gives each submission the ID that its entry has in ids, to which it adds the new ones.
func assignIDs(all []Submission, ids map[string]string) {
	owners := map[string]int{}
	taken := map[string]bool{}
	for _, id := range ids { // order: into maps
		owners[id]++
		taken[id] = true
	}
	for i := range all {
		s := &all[i]
		id := ids[s.entry]
		if isValid := validID().MatchString(id) && owners[id] == 1; !isValid { // The user may have edited the roster.
			id = identifier(s.Name, taken)
		}
		s.ID, ids[s.entry], taken[id] = id, id, true
	}
}

var validID = lazyregexp.New(`^[\pL\pN][\pL\pN-]*$`)

func identifier(name string, taken map[string]bool) string {
	base := strings.Trim(fmt.Sprintf("%.50s", protofile.PlainName(name+".py")), "-")
	if base == "" {
		base = "submission"
	}
	id := base
	for n := 2; taken[id]; n++ {
		id = fmt.Sprint(base, "-", n)
	}
	return id
}

func printable(name string) string { return input.Printable(strings.ToValidUTF8(name, "\uFFFD")) }

func stem(path string) string { return strings.TrimSuffix(filepath.Base(path), filepath.Ext(path)) }

// isClutter reports whether archivers, editors or interpreters leave a file of that name.
func isClutter(name string) bool {
	return strings.HasPrefix(name, ".") || name == "__MACOSX" || name == "__pycache__"
}

// platformPrefix matches what Canvas adds to the name of a file, as in doe_LATE_1024_5589_interleave-1.py.
var platformPrefix = lazyregexp.New(`^.+_\d+_\d+_(.+?)(?:-\d+)?(\.\w+)$`)

var errArchive = errors.New("it is an archive: unpack it")

func isArchive(path string) bool {
	return slices.Contains([]string{".zip", ".tar", ".gz", ".tgz", ".7z", ".rar"}, strings.ToLower(filepath.Ext(path)))
}

func isProgram(path string) bool {
	info, err := os.Stat(path)
	extension := strings.ToLower(filepath.Ext(path))
	return err == nil && info.Mode().IsRegular() && (extension == ".exe" || extension == "" && info.Mode()&0o111 != 0)
}

// hasSource reports whether a program was built from a file beside it, which is graded in its place.
func hasSource(program string) bool {
	return slices.ContainsFunc([]string{".cpp", ".cc"}, func(extension string) bool {
		_, err := os.Stat(filepath.Join(filepath.Dir(program), stem(program)+extension))
		return err == nil
	})
}

func fromFile(path string) Submission {
	return Submission{Name: printable(stem(path)), Path: path, entry: entryOf(path), root: filepath.Dir(path), files: []string{path}}
}

// entryOf escapes what is not UTF-8, which JSON would lose.
func entryOf(path string) string { return strings.Trim(strconv.Quote(filepath.Base(path)), `"`) }

const noProtocol = "it has no .py, .java or .cpp file of its own"

func fromDirectory(dir string) Submission {
	absolute, _ := filepath.Abs(dir) // It only gives "." a name.
	s := Submission{Name: printable(filepath.Base(absolute)), Path: dir, entry: entryOf(absolute), root: dir, files: filesBelow(dir)}
	candidates := matching(s.files, external.IsSource)
	if candidates == nil {
		candidates = matching(s.files, isProgram)
	}
	switch mains := mainFiles(candidates); len(mains) {
	case 0:
		s.Problem = noProtocol
		if archives := matching(s.files, isArchive); archives != nil {
			s.Path, s.Problem = archives[0], ""
		}
	case 1:
		s.Path = mains[0]
	default:
		first, _ := filepath.Rel(dir, mains[0]) // Both are below dir.
		second, _ := filepath.Rel(dir, mains[1])
		s.Problem = fmt.Sprintf("it has %d candidates, such as %s and %s: want exactly one that is called protocol", len(mains), printable(first), printable(second))
	}
	return s
}

// mainFiles narrows the candidates down where that is certain. To grade a base class or a leftover starter would be worse
// than to ask.
func mainFiles(candidates []string) []string {
	if named := matching(candidates, func(path string) bool { return strings.EqualFold(stem(path), "protocol") }); named != nil {
		return named
	}
	controllers := matching(candidates, func(path string) bool { return wordsOf(path)["Controller"] })
	if len(controllers) != 1 {
		return candidates
	}
	isUser := func(path string) bool { return path != controllers[0] && wordsOf(path)[stem(controllers[0])] }
	return append(controllers, matching(candidates, isUser)...)
}

func matching(paths []string, matches func(string) bool) (all []string) {
	for _, path := range paths {
		if matches(path) {
			all = append(all, path)
		}
	}
	return all
}
