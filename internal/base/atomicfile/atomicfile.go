// Package atomicfile writes files that appear complete or not at all, and removes the partial
// files of a process that is interrupted or killed. It also has the program's file locks, and the
// operations that must allow for other programs having a file open.
package atomicfile

import (
	"bufio"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"

	"interleave/internal/base/exit"
)

// File is a file that appears under its name when it is complete, or not at all.
type File struct {
	name string // that was asked for
	f    *os.File
	w    *bufio.Writer
	held *os.File // the same file while it has this command's lock, see RemoveAbandoned
}

// OwnPart tells the unfinished files of this command, and of its workers, from those of
// others that write files of the same name. It is random because the tasks of a job array can
// start within one tick of the clock.
var OwnPart = strconv.FormatUint(rand.Uint64(), 36)

// partEnding tells unfinished files from others, those of other programs too.
const partEnding = ".simulate-part"

// PartName is where the file name is written before it is complete.
func PartName(name, part string) string {
	name = BehindLinks(name)
	return filepath.Join(filepath.Dir(name), "."+filepath.Base(name)+"-"+part+partEnding)
}

// RemoveAbandoned removes the unfinished files in dir that nobody writes any more: who was
// killed could not. Whoever writes one holds its lock.
func RemoveAbandoned(dir string) {
	files, _ := os.ReadDir(dir) // without them there is nothing to remove
	for _, f := range files {
		if !strings.HasPrefix(f.Name(), ".") || !strings.HasSuffix(f.Name(), partEnding) {
			continue
		}
		name := filepath.Join(dir, f.Name())
		if held, err := TryLock(name); err == nil {
			RemoveLocked(name, held)
		}
	}
}

// BehindLinks is the file that name stands for: a link stays one when that is replaced.
func BehindLinks(name string) string {
	if target, err := filepath.EvalSymlinks(name); err == nil {
		return target
	}
	return name
}

// Observe is told whenever a path becomes unfinished or stops being so. Set it during
// initialization.
var Observe = func(path string, unfinished bool) {}

// unfinished are the files and directories that a sudden end must remove. After it,
// none are made.
var unfinished = struct {
	sync.Mutex
	names map[string]bool
	open  map[string][]*os.File // by name: the file and its lock
	ended bool
}{names: map[string]bool{}, open: map[string][]*os.File{}}

// Create starts the file name, under the temporary name for part.
func Create(name, part string) (*File, error) {
	n := &File{name: name}
	if err := MakeUnfinished(PartName(name, part), n.createLocked); err != nil {
		return nil, n.named(err)
	}
	n.w = bufio.NewWriterSize(unbuffered{n}, 1<<16)
	return n, nil
}

// createLocked creates the temporary file and locks it. Between the two steps the file looks
// abandoned, and another process may remove it; it is then created again. A call of
// RemoveAbandoned removes it at most once, so the loop ends.
//
// Invariant: a process removes another's file only while it holds that file's lock. A file that
// exists after its writer has locked it therefore stays.
//
// REQUIRES: unfinished is locked.
func (n *File) createLocked(path string) (err error) {
	for {
		if n.f, err = os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666); err != nil {
			return err
		}
		n.held = Lock(path)
		if _, err := os.Lstat(path); !errors.Is(err, fs.ErrNotExist) {
			unfinished.open[path] = []*os.File{n.f, n.held}
			return nil
		}
		_, _ = n.f.Close(), n.held.Close()
	}
}

// MakeUnfinished has create make what a sudden end must remove.
func MakeUnfinished(path string, create func(path string) error) error {
	unfinished.Lock()
	defer unfinished.Unlock()
	if unfinished.ended {
		return exit.Interrupted("interrupted")
	}
	if err := create(path); err != nil {
		return err
	}
	unfinished.names[path] = true
	Observe(path, true)
	return nil
}

// Finish says that a sudden end must leave path alone.
func Finish(path string) {
	unfinished.Lock()
	defer unfinished.Unlock()
	delete(unfinished.names, path)
	delete(unfinished.open, path)
	Observe(path, false)
}

// DiscardUnfinished removes what work that did not return has begun to write.
func DiscardUnfinished() {
	unfinished.Lock()
	defer unfinished.Unlock()
	unfinished.ended = true
	if runtime.GOOS == "windows" { // It cannot remove open files.
		for _, files := range unfinished.open { // order: all are closed
			for _, f := range files {
				_ = f.Close()
			}
		}
	}
	for path := range unfinished.names { // order: all are removed
		_ = RemoveAll(path)
	}
}

// Writer returns the buffered writer for the file's content.
func (n *File) Writer() io.Writer { return n.w }

// unbuffered writes to the file itself.
type unbuffered struct{ *File }

func (n unbuffered) Write(p []byte) (int, error) {
	k, err := n.f.Write(p)
	return k, n.named(err)
}

// named has an error tell the name that was asked for, not where the file is meanwhile.
func (n *File) named(err error) error {
	var p *fs.PathError
	if errors.As(err, &p) {
		p.Path = n.name
	}
	return err
}

// Flush writes what is buffered.
func (n *File) Flush() error { return n.w.Flush() }

// Commit gives the complete file its name.
func (n *File) Commit() error {
	if err := cmp.Or(n.w.Flush(), n.named(n.f.Close())); err != nil {
		return err
	}
	if err := Rename(n.f.Name(), BehindLinks(n.name)); err != nil {
		return WithAdvice(n.named(err), "move that file away, and repeat the command")
	}
	n.release()
	return nil
}

// Discard removes the file unless it was committed.
func (n *File) Discard() {
	if n.f == nil {
		return
	}
	_ = n.f.Close()
	_ = Remove(n.f.Name())
	n.release()
}

// release unlocks the file before it calls Finish, which would wait for a Create that waits for this lock.
func (n *File) release() {
	_ = n.held.Close()
	Finish(n.f.Name())
	n.f = nil
}

// Write writes a whole file, or leaves what is there as it is.
func Write(name, part, text string) error {
	f, err := Create(name, part)
	if errors.Is(err, fs.ErrPermission) {
		return blocked("write", name, err)
	}
	if err != nil {
		return err
	}
	defer f.Discard()
	_, _ = f.w.WriteString(text) // commit returns the first error
	return f.Commit()
}

// CheckWritable returns an input error that names flag unless file can be written.
func CheckWritable(flag, file string) error {
	if at, err := os.Stat(file); err == nil {
		if !at.Mode().IsRegular() {
			return exit.Badf("%s: %s is not a regular file: want a regular file or a new name", flag, file)
		}
		if err := CheckClosed("", file); err != nil {
			return exit.Badf("%s: %w", flag, err)
		}
		w, err := os.OpenFile(file, os.O_WRONLY, 0)
		if err != nil {
			return exit.Badf("%s: %w: want a writable path", flag, err)
		}
		w.Close()
	}
	w, err := Create(file, OwnPart)
	if err != nil {
		return exit.Badf("%s: %w: want a writable path", flag, err)
	}
	w.Discard()
	return nil
}
