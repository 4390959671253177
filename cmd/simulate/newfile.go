package main

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"
)

// newFile is a file that appears under its name when it is complete, or not at all.
type newFile struct {
	name string // that was asked for
	f    *os.File
	w    *bufio.Writer
	held *os.File // the same file while it has this command's lock, see removeAbandoned
}

// ownPart tells the unfinished files of this command, and of its workers, from those of
// others that write files of the same name.
var ownPart = strconv.FormatInt(time.Now().UnixNano(), 36)

// partEnding tells unfinished files from others, those of other programs too.
const partEnding = ".simulate-part"

// partName is where the file name is written before it is complete.
func partName(name, part string) string {
	name = behindLinks(name)
	return filepath.Join(filepath.Dir(name), "."+filepath.Base(name)+"-"+part+partEnding)
}

// removeAbandoned removes the unfinished files in dir that nobody writes any more: who was
// killed could not. Whoever writes one holds its lock.
func removeAbandoned(dir string) {
	files, _ := os.ReadDir(dir) // without them there is nothing to remove
	for _, f := range files {
		if !strings.HasPrefix(f.Name(), ".") || !strings.HasSuffix(f.Name(), partEnding) {
			continue
		}
		name := filepath.Join(dir, f.Name())
		if held := tryHold(name); held != nil {
			_ = os.Remove(name)
			_ = held.Close()
		}
	}
}

// behindLinks is the file that name stands for: a link stays one when that is replaced.
func behindLinks(name string) string {
	if target, err := filepath.EvalSymlinks(name); err == nil {
		return target
	}
	return name
}

// unfinished are the files and directories that a sudden end must remove. After it,
// none are made.
var unfinished = struct {
	sync.Mutex
	names map[string]bool
	ended bool
}{names: map[string]bool{}}

func createFile(name, part string) (*newFile, error) {
	n := &newFile{name: name}
	err := makeUnfinished(partName(name, part), func(path string) (err error) {
		n.f, err = os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
		n.held = hold(path)
		return err
	})
	if err != nil {
		return nil, n.named(err)
	}
	n.w = bufio.NewWriterSize(n, 1<<16)
	return n, nil
}

// makeUnfinished has create make what a sudden end must remove.
func makeUnfinished(path string, create func(path string) error) error {
	unfinished.Lock()
	defer unfinished.Unlock()
	if unfinished.ended {
		return errInterrupted{"interrupted"}
	}
	if err := create(path); err != nil {
		return err
	}
	unfinished.names[path] = true
	tellSupervisor(path, true)
	return nil
}

// finished says that a sudden end must leave path alone.
func finished(path string) {
	unfinished.Lock()
	defer unfinished.Unlock()
	delete(unfinished.names, path)
	tellSupervisor(path, false)
}

// discardUnfinished removes what work that did not return has begun to write.
func discardUnfinished() {
	unfinished.Lock()
	defer unfinished.Unlock()
	unfinished.ended = true
	for path := range unfinished.names { // order: all are removed
		_ = os.RemoveAll(path)
	}
}

// Write is for the buffer.
func (n *newFile) Write(p []byte) (int, error) {
	k, err := n.f.Write(p)
	return k, n.named(err)
}

// named has an error tell the name that was asked for, not where the file is meanwhile.
func (n *newFile) named(err error) error {
	var p *fs.PathError
	if errors.As(err, &p) {
		p.Path = n.name
	}
	return err
}

func (n *newFile) commit() error {
	if err := cmp.Or(n.w.Flush(), n.named(n.f.Close())); err != nil {
		return err
	}
	if err := os.Rename(n.f.Name(), behindLinks(n.name)); err != nil {
		return fmt.Errorf("write %s: %w", n.name, err)
	}
	finished(n.f.Name())
	n.f = nil
	_ = n.held.Close() // nil is none, which is no fault
	return nil
}

// discard removes the file unless it was committed.
func (n *newFile) discard() {
	if n.f == nil {
		return
	}
	_ = n.f.Close()
	_ = os.Remove(n.f.Name())
	finished(n.f.Name())
	n.f = nil
	_ = n.held.Close()
}

// writeFile writes a whole file, or leaves what is there as it is.
func writeFile(name, part, text string) error {
	f, err := createFile(name, part)
	if err != nil {
		return err
	}
	defer f.discard()
	_, _ = f.w.WriteString(text) // commit returns the first error
	return f.commit()
}
