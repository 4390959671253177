package external

import (
	"errors"
	"fmt"
	"os"
	"runtime"
	"strconv"
	"strings"
	"sync"

	"interleave/internal/base/process"
	"interleave/internal/base/sandbox"
	"interleave/internal/base/userbug"
	"interleave/txnproto"
)

// These bound the lines before "ready".
const maxDeclarations, maxDeclarationBytes = 1000, 16 << 10

// directoryVariable is the environment variable in which a child finds the directory of its data files.
const directoryVariable = "INTERLEAVE_DIRECTORY"

// program is a loaded file, with the child that serves its controllers in this process.
type program struct {
	description
	language  *language
	text      *string // the code of an editor, which has no file; otherwise nil
	declared  *declaration
	isStarter bool
	polls     bool       // see Inherit
	output    *os.File   // receives what the child prints; nil discards it
	workspace *workspace // of a submission that runs as a copy; otherwise nil

	mu     sync.Mutex // held during a call, because a real cluster calls each shard's controller on another goroutine
	child  *child     // nil before the first controller
	lastID uint64

	droppedMu sync.Mutex
	dropped   []uint64 // the controllers that have been garbage collected, but that the child still has
}

func newProgram(d description, output *os.File, polls bool) *program {
	p := &program{description: d, language: languageOf(d.Path), output: output, polls: polls}
	programs = append(programs, p)
	startSupervising()
	return p
}

// start starts a child, and returns its declaration. REQUIRES: p.mu is held, or no run has started.
func (p *program) start() (lines []string, err error) {
	launch := p.startProcess
	if p.text != nil {
		launch = p.startInterpreter
	}
	child, err := launch()
	if err != nil {
		return nil, err
	}
	p.child, child.firstID = child, p.lastID+1
	if lines, err = child.readDeclaration(); err != nil {
		return nil, child.fail(p.Path+" did not start:", err)
	}
	return lines, nil
}

func (p *program) startProcess() (*child, error) {
	cmd, err := p.command()
	if err != nil {
		return nil, err
	}
	cmd.Env = append(cmd.Env, directoryVariable+"="+p.directory())
	child, err := startChild(cmd, p.prepare(cmd), p.output, p.polls)
	if errors.Is(err, sandbox.ErrUnavailable) {
		return nil, err
	} else if errors.Is(err, process.Refusal) {
		return nil, userbug.Errorf("%s has stopped: reload the page", p.Path)
	} else if err != nil {
		return nil, fmt.Errorf("protocol: cannot execute %s: %w: want a .py or .java file, or an executable for this system; "+
			"a script needs a first line with #! and chmod +x", p.Path, err)
	}
	if p.MaxMemory > 0 && p.language != java {
		limitMemory(cmd.Process.Pid, p.MaxMemory)
	}
	child.maxMemory = p.MaxMemory
	return child, nil
}

// stop ends the child, if one is running. REQUIRES: no run uses the program.
func (p *program) stop() {
	if p.child != nil && p.child.failure == nil {
		p.child.fail(p.Path+" has stopped:", errStopped)
	}
}

// readDeclaration returns the lines between the greeting and "ready".
func (c *child) readDeclaration() (lines []string, _ error) {
	defer c.await(startLimit)()
	line, err := c.readLine()
	switch first := string(line); {
	case err != nil:
		return nil, err
	case strings.HasPrefix(first, "interleave ") && first != greeting:
		return nil, fmt.Errorf("it begins with %.40q, and this release understands only %q", first, greeting)
	case first != greeting:
		return nil, strayOutput(line)
	}
	if b := c.channel.buffer; b != nil && b.accepted.Load() == 0 {
		c.channel.dropBuffer()
	}
	for len(lines) < maxDeclarations {
		if line, err = c.readLine(); err != nil || string(line) == "ready" {
			return lines, err
		} else if len(line) > maxDeclarationBytes {
			return nil, fmt.Errorf("it declares %.40q in %d bytes: want at most %d", line, len(line), maxDeclarationBytes)
		}
		lines = append(lines, string(line))
	}
	return nil, fmt.Errorf("it wrote %d lines without \"ready\"", maxDeclarations)
}

// ensureChild starts a child unless one is running. REQUIRES: p.mu is held.
func (p *program) ensureChild() error {
	if p.Failure != "" {
		return errors.New(p.Failure)
	}
	if p.child != nil && p.child.failure == nil {
		return nil
	}
	if _, err := p.start(); err != nil {
		return err
	}
	if _, err := p.readCode(); err != nil { // The child has read the file by now.
		return p.child.fail(p.Path+" did not start:", err)
	}
	return nil
}

// newController is the protocol's constructor.
func (p *program) newController(h txnproto.Host, params txnproto.Params) txnproto.Controller {
	p.mu.Lock()
	defer p.mu.Unlock()
	if err := p.ensureChild(); err != nil {
		panic(&userbug.Error{Text: err.Error()})
	}
	p.lastID++
	p.child.held = 0 // Nobody reports the messages that were lost, or the timers of a run that has ended.
	c := newController(p, h)
	p.sendDropped()
	c.construct(params)
	runtime.AddCleanup(c, p.drop, c.id) // No host tells a controller that it has ended.
	return c
}

func (p *program) drop(id uint64) {
	p.droppedMu.Lock()
	defer p.droppedMu.Unlock()
	p.dropped = append(p.dropped, id)
}

func (p *program) sendDropped() {
	p.droppedMu.Lock()
	defer p.droppedMu.Unlock()
	for _, id := range p.dropped {
		if id >= p.child.firstID {
			p.child.pending = append(strconv.AppendUint(append(p.child.pending, "drop "...), id, 10), '\n')
		}
	}
	p.dropped = p.dropped[:0]
}
