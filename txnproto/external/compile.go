package external

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/userbug"
)

// compileLimit limits the time to compile a protocol.
const compileLimit = 2 * time.Minute

// prepareBuild returns the compiler, and a temporary directory with the library.
func (p *program) prepareBuild() (compiler, dir string, err error) {
	if compiler, err = p.tool(); err != nil {
		return "", "", err
	}
	if p.workspace != nil {
		dir, err = os.MkdirTemp(p.workspace.scratch, "built")
	} else {
		dir, err = temporaryDirectory()
	}
	if name := p.language.libraryName; err == nil {
		err = os.WriteFile(filepath.Join(dir, name), []byte(libraryFile(name)), 0o600)
	}
	if err != nil {
		return "", "", fmt.Errorf("protocol: compile %s: %w", p.Path, err)
	}
	return compiler, dir, nil
}

// runCompiler returns the start of the output of cmd. That goes to a file in dir, because a process that cmd starts may keep a
// pipe open.
func (p *program) runCompiler(cmd *exec.Cmd, dir string) (string, error) {
	compiler := supervised{sandbox: p.prepare(cmd)}
	log, err := os.Create(filepath.Join(dir, "compiler.log"))
	if err == nil {
		defer log.Close()
		cmd.Stdout, cmd.Stderr = log, log
		err = supervise(&compiler, cmd)
	}
	if err != nil {
		return "", fmt.Errorf("protocol: compile %s: %w", p.Path, err)
	}
	defer release(&compiler)
	defer compiler.await(compileLimit)()
	ended := compiler.process.wait()
	if excess := compiler.excess.Load(); excess != nil {
		return "", notCompiled(p.Path, excess.Error())
	} else if compiler.timedOut.Load() {
		return "", fmt.Errorf("protocol: compile %s: %s has not finished within %v", p.Path, cmd.Path, compileLimit)
	}
	output, err := io.ReadAll(io.NewSectionReader(log, 0, maxLineBytes))
	text := input.PrintableLines(strings.TrimSpace(withoutCarriageReturns(output)))
	if !cmd.ProcessState.Success() && text == "" { // It was killed, or the disk is too full for its message.
		return "", fmt.Errorf("protocol: compile %s: %s has ended without a message: %s", p.Path, cmd.Path, ended)
	} else if !cmd.ProcessState.Success() {
		compiler.noteFailure(ended + "\n" + text)
	}
	return text, err
}

func notCompiled(path, output string) error {
	return &userbug.Error{Text: fmt.Sprintf("%s does not compile:\n%s", path, output), Summary: "it does not compile"}
}
