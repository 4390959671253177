package external

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	"interleave/internal/base/memlimit"
	"interleave/internal/base/sandbox"
	"interleave/internal/base/userbug"
)

// maxSubmissionBytes limits the bytes of a submission's files.
const maxSubmissionBytes = 100 << 20

// Submission is a file that is graded.
type Submission struct {
	Path, Name string
	// MaxMemory limits it: under Confinement in all, and otherwise for one process, in Java on every system and else on Linux.
	MaxMemory memlimit.Bytes
	// Files has Path and the other files that belong to it, all below Root. It runs in a copy of them. If there are none, it is the
	// user's own file, and runs in place, as under Load.
	Root  string
	Files []string
	// Confinement is nil if it runs with the user's rights.
	Confinement *Confinement
}

// workspace is where a submission runs.
type workspace struct {
	scratch string
	dir     string           // the copy of the directory of its protocol, which is its working directory
	runtime Runtime          // zero unless it is confined
	sandbox *sandbox.Sandbox // nil unless it is confined
}

// LoadSubmission is Load for a file that is graded. It also builds a source in C++, and discards what the file prints. It returns
// the protocol's name, which is the given one if that is free.
func LoadSubmission(s *Submission) (_ string, err error) {
	path := s.Path
	if l := languageOf(path); l != cpp {
		if path, err = l.locate(path); err != nil {
			return "", err
		}
	}
	p := newProgram(description{Name: freeName(s.Name), Path: path, MaxMemory: s.MaxMemory}, nil, true)
	if s.Files != nil {
		if p.workspace, err = s.newWorkspace(); err != nil {
			return "", err
		}
	}
	return p.Name, p.load()
}

func (s *Submission) newWorkspace() (*workspace, error) {
	leaveGroup()
	scratch, err := temporaryDirectory()
	if err != nil {
		return nil, err
	}
	copyOf := func(path string) string {
		name, _ := filepath.Rel(s.Root, path) // It is below.
		return filepath.Join(scratch, "submission", name)
	}
	left := int64(maxSubmissionBytes)
	for _, path := range s.Files {
		size, err := copyFile(path, copyOf(path), left+1)
		if left -= size; err != nil {
			return nil, err
		} else if left < 0 {
			return nil, userbug.Errorf("its files have more than %d MiB: remove what the protocol does not need", maxSubmissionBytes>>20)
		}
	}
	w := &workspace{scratch: scratch, dir: filepath.Dir(copyOf(s.Path))}
	if s.Confinement != nil {
		w.runtime = s.Confinement.RuntimeOf(s.Path)
		w.sandbox = w.runtime.sandbox(scratch, s.MaxMemory)
	}
	return w, nil
}

func copyFile(from, to string, limit int64) (int64, error) {
	source, err := os.Open(from)
	if err != nil {
		return 0, err
	}
	defer source.Close()
	if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
		return 0, err
	}
	target, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o700)
	if err != nil {
		return 0, err
	}
	size, err := io.Copy(target, io.LimitReader(source, limit))
	if errClose := target.Close(); err == nil && errClose != nil {
		return 0, fmt.Errorf("copy %s: %w", from, errClose)
	}
	return size, err
}

// file returns the path by which the program's children know its file.
func (p *program) file() string {
	if p.workspace != nil {
		return filepath.Base(p.Path)
	}
	return p.Path
}

// directory returns where the program's children find its data.
func (p *program) directory() string {
	if p.workspace != nil {
		return p.workspace.dir
	}
	return filepath.Dir(resolved(p.Path))
}

// tool returns the interpreter or the compiler.
func (p *program) tool() (string, error) {
	if p.workspace != nil && p.workspace.runtime.Tool != "" {
		return p.workspace.runtime.Tool, nil
	}
	return p.language.find(p.Path)
}

// prepare gives a command of the program its environment and its directory, and returns its sandbox or nil.
func (p *program) prepare(cmd *exec.Cmd) *sandbox.Sandbox {
	w := p.workspace
	switch {
	case w == nil:
		cmd.Env = slices.Concat(runtimeEnvironment(), namedVariables(), cmd.Env)
		return nil
	case w.sandbox == nil:
		cmd.Env = append(runtimeEnvironment(), cmd.Env...)
	default:
		cmd.Env = append(w.runtime.environment(w.scratch), cmd.Env...)
	}
	cmd.Dir = w.dir
	return w.sandbox
}
