package atomicfile

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"time"
)

// Patience is how long an operation waits for a file to be closed. Windows cannot replace, move or remove an open
// file. A virus scanner or another command soon closes it, whereas a spreadsheet does not. Tests shorten the wait.
var Patience = 2 * time.Second

const retryInterval = 5 * time.Millisecond

// ErrBlocked is wrapped by the error for a file that is in use or protected. Its text tells the user what to do.
var ErrBlocked = errors.New("close any program that has it open, or check the permissions, and repeat the command")

// retry calls op, which applies the verb to the file at path, until the file is no longer in use or Patience has ended.
// If the file stays in use or is protected, the error is an *fs.PathError that wraps ErrBlocked.
func retry(verb, path string, op func() error) error {
	err := op()
	for end := time.Now().Add(Patience); mayBeInUse(err) && time.Now().Before(end); err = op() {
		time.Sleep(retryInterval)
	}
	if mayBeInUse(err) || errors.Is(err, fs.ErrPermission) {
		return blocked(verb, path, err)
	}
	return err
}

func blocked(verb, path string, err error) error {
	for errors.Unwrap(err) != nil { // The outer errors repeat the path, or name a temporary file.
		err = errors.Unwrap(err)
	}
	return &fs.PathError{Op: "cannot " + verb, Path: path, Err: fmt.Errorf("%s: %w", err.Error(), ErrBlocked)}
}

// WithAdvice appends advice to an error, unless that already says what to do.
func WithAdvice(err error, advice string) error {
	if err == nil || errors.Is(err, ErrBlocked) {
		return err
	}
	return fmt.Errorf("%w: %s", err, advice)
}

// Read calls a function such as os.ReadFile with the waiting and the errors of retry.
func Read[T any](path string, read func(path string) (T, error)) (content T, err error) {
	err = retry("read", path, func() error {
		content, err = read(path)
		return err
	})
	return content, err
}

// Rename is os.Rename with the waiting and the errors of retry.
func Rename(from, to string) error {
	verb, path := "move", from
	if _, err := os.Lstat(to); err == nil {
		verb, path = "replace", to
	}
	return retry(verb, path, func() error { return os.Rename(from, to) })
}

// Remove is os.Remove with the waiting and the errors of retry. The file need not exist.
func Remove(path string) error {
	if err := retry("remove", path, func() error { return os.Remove(path) }); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// RemoveAll is os.RemoveAll with the waiting and the errors of retry.
func RemoveAll(path string) error {
	err := os.RemoveAll(path)
	if obstacle, ok := errors.AsType[*fs.PathError](err); ok {
		return retry("remove", obstacle.Path, func() error { return os.RemoveAll(path) })
	}
	return err
}

// CheckClosed returns an error if one of the named files in dir cannot be replaced because it is open. It lets a command
// fail before it has simulated or changed anything. The files need not exist.
func CheckClosed(dir string, names ...string) error {
	for _, name := range names {
		path := filepath.Join(dir, name)
		if err := retry("replace", path, func() error { return checkClosed(path) }); errors.Is(err, ErrBlocked) {
			return err
		}
	}
	return nil
}

// Scratch creates a file in dir that disappears when it is closed, or when the process is killed.
func Scratch(dir string) (*os.File, error) {
	name := filepath.Join(dir, fmt.Sprintf(".simulate-scratch-%x", rand.Uint64()))
	f, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE|os.O_EXCL|deleteOnClose, 0o600)
	if err == nil {
		_ = os.Remove(name) // This fails on Windows, where deleteOnClose takes its place.
	}
	return f, err
}
