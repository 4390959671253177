package grading

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"interleave/experiments/prototest"
	"interleave/internal/base/tempdir"
)

// A Staging finds submissions. Those that cannot run as they were handed in get a temporary copy, in which archives are
// unpacked and mistakes of packaging are undone. The originals are only read. Its zero value is ready for use.
type Staging struct {
	dir    string
	remove func()
	// origins says where a temporary file or directory has come from, which may be another.
	origins map[string]string
}

// Close removes the copies.
func (st *Staging) Close() {
	if st.remove != nil {
		st.remove()
	}
}

// newUnpacker returns the unpacker of a new directory. The caller must close its root.
func (st *Staging) newUnpacker(maxBytes int64, maxFiles int) (_ *unpacker, err error) {
	if st.dir == "" {
		if st.dir, st.remove, err = tempdir.New(resolved(os.TempDir())); err != nil {
			return nil, err
		}
		st.origins = map[string]string{}
	}
	dir, err := os.MkdirTemp(st.dir, "")
	if err != nil {
		return nil, err
	}
	root, err := os.OpenRoot(dir)
	return &unpacker{root: root, maxBytes: maxBytes, maxFiles: maxFiles}, err
}

// origin returns a path as the user knows it, with an archive in the place of a directory.
func (st *Staging) origin(path string) string {
	for dir := path; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if from, ok := st.origins[dir]; ok {
			return filepath.Join(st.origin(from), within(dir, path))
		}
	}
	return path
}

// unpackClass returns the directory with the contents of the archive of a class.
func (st *Staging) unpackClass(archive string) (string, error) {
	u, err := st.newUnpacker(maxClassBytes, maxClassFiles)
	if err != nil {
		return "", err
	}
	defer u.root.Close()
	st.origins[u.root.Name()] = archive
	if err := u.unpack(archive, "."); err != nil {
		return "", fmt.Errorf("%s cannot be unpacked: %w", archive, err)
	}
	return u.root.Name(), nil
}

// A part is a file or a directory of a submission.
type part struct {
	path string
	name string // in the copy; "." for a directory whose contents are the submission
}

// prepare completes a submission from its parts. Of two with the same name, the first counts.
func (st *Staging) prepare(s *Submission, parts ...part) {
	s.Path = st.origin(parts[0].path)
	s.root, s.files = parts[0].path, filesBelow(parts[0].path)
	if parts[0].name != "." {
		s.root = filepath.Dir(s.root)
	}
	needsCopy := s.Path != parts[0].path || s.student.platform != "" ||
		slices.ContainsFunc(s.files, func(path string) bool { return isArchive(path) || sourceName(path) != path })
	var err error
	if !needsCopy {
		if s.file, err = mainFile(s.root, s.files); err == nil {
			repaired, errRepair := repairs(s.file, s.files)
			needsCopy = len(repaired) > 0 || errRepair != nil
		}
	}
	if needsCopy {
		err = st.stage(s, parts)
	}
	if err != nil {
		s.Problem = s.withoutTemporary(err.Error())
	} else {
		s.Path = st.origin(s.file)
	}
}

// stage moves a submission to a copy, and chooses its protocol there.
func (st *Staging) stage(s *Submission, parts []part) error {
	u, err := st.newUnpacker(maxStudentBytes, maxStudentFiles)
	if err != nil {
		return err
	}
	defer u.root.Close()
	s.root, s.isCopy = u.root.Name(), true
	for _, p := range parts {
		if err := st.copyPart(u, p); err != nil {
			return err
		}
	}
	unreadable := st.unpackInner(u)
	if errors.Is(unreadable, errLimit) {
		return unreadable
	}
	for _, path := range filesBelow(s.root) {
		if _, err := os.Stat(sourceName(path)); err == nil {
			continue
		}
		if err := os.Rename(path, sourceName(path)); err != nil {
			return err
		}
		st.origins[sourceName(path)] = st.origin(path)
	}
	s.files = filesBelow(s.root)
	s.file, err = mainFile(s.root, s.files)
	// An archive that cannot be read is harmless only if the student's protocol is clearly elsewhere.
	if unreadable != nil && (err != nil || isStarter(s.file) || !wordsOf(s.file)["Controller"]) {
		return unreadable
	} else if err != nil {
		return err
	}
	repaired, err := repairs(s.file, s.files)
	for path, text := range repaired { // order: each has its own file
		err = cmp.Or(err, os.WriteFile(path, []byte(text), 0o600))
	}
	return err
}

func (st *Staging) copyPart(u *unpacker, p part) error {
	for _, path := range filesBelow(p.path) {
		name := filepath.Join(p.name, within(p.path, path))
		target := filepath.Join(u.root.Name(), name)
		if _, isTaken := st.origins[target]; isTaken {
			continue
		}
		st.origins[target] = path
		f, err := os.Open(path)
		if err != nil {
			return err
		}
		info, err := f.Stat()
		if err == nil {
			err = u.write(filepath.ToSlash(name), info.Mode(), f)
		}
		if err = errors.Join(err, f.Close()); err != nil {
			return err
		}
	}
	return nil
}

// unpackInner unpacks the archives of a copy, and theirs. It goes on after an error, unless that is errLimit.
func (st *Staging) unpackInner(u *unpacker) (first error) {
	for dirs, level := []string{u.root.Name()}, 1; dirs != nil; level++ {
		var archives []string
		for _, dir := range dirs {
			archives = append(archives, matching(filesBelow(dir), func(path string) bool { return isArchive(path) && !isUnpacked(path) })...)
		}
		if archives != nil && level > maxNesting {
			return fmt.Errorf("the depth of its archives is %w: want at most %d within each other", errLimit, maxNesting)
		}
		dirs = nil
		for _, archive := range archives {
			dir := archive + ".d"
			st.origins[dir] = archive
			err := u.unpack(archive, filepath.ToSlash(within(u.root.Name(), dir)))
			if err == nil {
				dirs = append(dirs, dir)
				continue
			}
			err = errors.Join(fmt.Errorf("%s cannot be unpacked: %w", printable(filepath.Base(archive)), err), os.RemoveAll(dir))
			if errors.Is(err, errLimit) {
				return err
			}
			first = cmp.Or(first, err)
		}
	}
	return first
}

// isUnpacked reports whether an archive has a directory of its name beside it, with a source. That may have been corrected by hand.
func isUnpacked(archive string) bool {
	dir := archiveSuffix().ReplaceAllString(archive, "")
	info, err := os.Stat(dir)
	return err == nil && info.IsDir() && slices.ContainsFunc(filesBelow(dir), isSource)
}

// withoutTemporary makes the paths of a copy relative to the protocol, as its author would name them.
func (s *Submission) withoutTemporary(text string) string {
	if !s.isCopy {
		return text
	}
	for _, dir := range []string{filepath.Dir(s.file), s.root} {
		if strings.HasPrefix(dir, s.root) {
			text = strings.NewReplacer(dir, ".", filepath.ToSlash(dir), ".").Replace(text)
		}
	}
	return text
}

func (s *Submission) resultWithoutTemporary(r prototest.Result) prototest.Result {
	r.Detail, r.Summary, r.Replay = s.withoutTemporary(r.Detail), s.withoutTemporary(r.Summary), s.withoutTemporary(r.Replay)
	return r
}
