package grading

import (
	"archive/zip"
	"cmp"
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
	Name string // that of its file or directory, or of its owner in an export
	// ID is Name as an identifier, and unique in the class. It names the protocol and its files of feedback.
	ID string
	// Path says where the protocol's file was found, which may be within an archive, or is the name of a registered protocol. If
	// Problem is set, it is the student's first file or directory.
	Path       string
	Registered bool
	Problem    string // why it is not clear what to grade, or ""

	student student
	isLate  bool
	entry   string // how a roster knows it
	// file is the protocol, and files are all that it may use. They are below root, which is temporary if isCopy is set.
	root, file string
	files      []string
	isCopy     bool
}

// Registered returns a registered protocol as a submission.
func Registered(name string) Submission {
	return Submission{Name: name, ID: name, Path: name, Registered: true, entry: name, file: name}
}

// IsArchive reports whether a path is that of a file with the extension of an archive.
func IsArchive(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular() && isArchive(path)
}

// Single returns a file, an archive or a directory as one submission.
func (st *Staging) Single(path string) (Submission, error) {
	info, err := os.Stat(path)
	if err != nil {
		return Submission{}, err
	}
	s, p := entryAt(path, info.IsDir())
	if info.IsDir() || isArchive(path) {
		st.prepare(&s, p)
	} else {
		s.Path, s.root, s.file, s.files = path, filepath.Dir(path), path, withHelpers(path)
	}
	s.ID = identifier(s.Name, nil)
	return s, nil
}

// entryAt returns the names and the only part of a submission that is a file or a directory.
func entryAt(path string, isDir bool) (Submission, part) {
	absolute, _ := filepath.Abs(path) // It only gives "." a name.
	base := filepath.Base(absolute)
	s := Submission{Name: printable(base), entry: strings.Trim(strconv.Quote(base), `"`)} // JSON would lose what is not UTF-8.
	if isDir {
		return s, part{path, "."}
	}
	s.Name = printable(stem(sourceName(archiveSuffix().ReplaceAllString(base, ".zip"))))
	return s, part{path, base}
}

// InFolder returns a submission for each student in a folder or an archive, and the names of its other files. Outside an export,
// each protocol, archive and directory is a student's. It leaves out directories of grades, such as out, which may be "".
func (st *Staging) InFolder(folder, out string) (all []Submission, ignored []string, err error) {
	isPacked := IsArchive(folder)
	if isPacked {
		if folder, err = st.unpackClass(folder); err != nil {
			return nil, nil, err
		}
	}
	entries, err := os.ReadDir(folder)
	// Whoever packs a folder again also packs its name.
	for err == nil && isPacked && len(entries) == 1 && entries[0].IsDir() && !isUpload(entries[0]) {
		folder = filepath.Join(folder, entries[0].Name())
		entries, err = os.ReadDir(folder)
	}
	if err != nil {
		return nil, nil, err
	}
	all = st.inExport(folder, entries)
	hasGrades := out != "" && relative(folder, out) == "." || outdir.Exists(folder, rosterFile)
	for _, e := range entries {
		path := filepath.Join(folder, e.Name())
		info, err := os.Stat(path)
		isDir := err == nil && info.IsDir()
		s, p := entryAt(path, isDir)
		switch {
		case isUpload(e), isClutter(e.Name()), external.IsLibrary(path):
		case hasGrades && slices.Contains([]string{csvFile, htmlFile, jsonFile, importFile, rosterFile}, e.Name()):
		case isDir:
			st.prepare(&s, p)
			holdsOut, isEmpty := out != "" && isWithin(path, out), s.Problem == errNoProtocol.Error()
			switch {
			case holdsOut && !isEmpty && !outdir.Exists(path, jsonFile) && !outdir.Exists(path, rosterFile):
				return nil, nil, fmt.Errorf("--out %s is part of the submission %s: want another directory", out, s.Name)
			case holdsOut, isEmpty && hasGrades && (e.Name() == feedbackDir || e.Name() == outdir.Previous):
			case isEmpty && slices.ContainsFunc(s.files, func(file string) bool { return filepath.Base(file) == jsonFile || filepath.Base(file) == rosterFile }):
				ignored = append(ignored, e.Name())
			default:
				all = append(all, s)
			}
		case isArchive(path) && (isUnpacked(path) || all != nil && isExport(path)):
			ignored = append(ignored, e.Name())
		case err == nil && (isArchive(path) || isSource(sourceName(path)) || isProgram(path) && !hasSource(path)):
			st.prepare(&s, p)
			all = append(all, s)
		case !isProgram(path):
			ignored = append(ignored, e.Name())
		}
	}
	distinguish(all)
	assignIDs(all, map[string]string{})
	return all, ignored, nil
}

func isUpload(e fs.DirEntry) bool {
	_, ok := parseUpload(e.Name())
	return ok && !isClutter(e.Name())
}

// isExport reports whether an archive is the export of a class, which may have been unpacked beside it.
func isExport(archive string) bool {
	r, err := zip.OpenReader(archive)
	if err != nil {
		return false
	}
	defer r.Close()
	entries, _ := fs.ReadDir(r, ".") // Then it has none.
	return slices.ContainsFunc(entries, isUpload)
}

// inExport returns a submission for each student to whom a platform has attributed some of the entries of a folder.
func (st *Staging) inExport(folder string, entries []fs.DirEntry) (all []Submission) {
	type located struct {
		upload
		path string
	}
	var students []student
	uploads := map[student][]located{}
	for _, e := range entries {
		if !isUpload(e) {
			continue
		}
		u, _ := parseUpload(e.Name())
		if uploads[u.student] == nil {
			students = append(students, u.student)
		}
		uploads[u.student] = append(uploads[u.student], located{u, filepath.Join(folder, e.Name())})
	}
	for _, owner := range students {
		s := Submission{Name: printable(owner.name), student: owner, entry: printable(owner.name) + "/" + owner.id}
		slices.SortStableFunc(uploads[owner], func(a, b located) int { return cmp.Compare(b.serial, a.serial) }) // The latest counts.
		var parts []part
		for _, u := range uploads[owner] {
			parts = append(parts, part{u.path, u.name})
			s.isLate = s.isLate || u.isLate
		}
		st.prepare(&s, parts...)
		all = append(all, s)
	}
	return all
}

// distinguish lengthens the names that several submissions have.
func distinguish(all []Submission) {
	uses := map[string]int{}
	for _, s := range all {
		uses[s.Name]++
	}
	for i, s := range all {
		if uses[s.Name] > 1 && s.student.platform != "" {
			all[i].Name += " " + s.student.id
		} else if uses[s.Name] > 1 {
			all[i].Name = s.entry
		}
	}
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
	return strings.HasPrefix(name, ".") || name == "__MACOSX" || name == "__pycache__" || name == "venv"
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
