package atomicfile

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"interleave/internal/base/exit"
)

// A Claim reserves groups of files in an output directory for the processes that write the same contents, such as the
// parts of one sweep. It consists of files that are never committed, so it ends with its process.
type Claim struct{ files []*File }

// Acquire claims the named groups of files in dir, unless c holds them already. contents identifies what this process
// will write. Acquire returns an input error if another process holds one of the groups for other contents.
func (c *Claim) Acquire(dir, contents string, groups ...string) error {
	if c.files != nil {
		return nil
	}
	held := Lock(dir)
	if held == nil {
		return nil // Without locks, the claim of a killed process would last forever.
	}
	defer held.Close()
	RemoveAbandoned(dir)
	entries, _ := os.ReadDir(dir) // The caller reports an unreadable directory when it reads its files.
	for _, group := range groups {
		prefix := "claim-" + group + "-"
		own := fmt.Sprintf("%s%.8x", prefix, sha256.Sum256([]byte(contents)))
		for _, e := range entries {
			isClaim := strings.HasPrefix(e.Name(), "."+prefix) && strings.HasSuffix(e.Name(), partEnding)
			if isClaim && !strings.HasPrefix(e.Name(), "."+own) {
				c.Release()
				return exit.Badf("out: a running command is writing a different experiment to %s: want another directory", dir)
			}
		}
		// A read-only directory needs no claim, and its stored results can still be printed.
		if f, err := Create(filepath.Join(dir, own), OwnPart); err == nil {
			c.files = append(c.files, f)
		}
	}
	return nil
}

// Release ends the claim, if there is one.
func (c *Claim) Release() {
	for _, f := range c.files {
		f.Discard()
	}
	c.files = nil
}
