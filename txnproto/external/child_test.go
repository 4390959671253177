package external

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"interleave/internal/base/busytime"
	"interleave/internal/base/userbug"
	"interleave/internal/testutil/platform"
	"interleave/txnproto"
)

// The test binary is also the child, so that these tests need no other language. A file beside it is its script. The
// first line of that is the declaration, and each other is "REQUEST => REPLY" with semicolons between lines. A rule is
// used once, for the first request that begins with REQUEST; any other is granted. The child logs its requests.
func TestMain(m *testing.M) {
	if strings.HasPrefix(platform.Program(), "child") {
		os.Exit(actAsChild())
	}
	busytime.Tick = func(time.Duration) <-chan time.Time { return ticks }
	busytime.ChildFactor = 1000
	code := m.Run()
	Close()
	os.Exit(code)
}

// ticks is the supervisor's clock, which stands still unless a test sends to it.
var ticks = make(chan time.Time)

func actAsChild() int {
	script, _ := os.ReadFile(stem(os.Args[0]) + ".script")
	log := sync.OnceValue(func() *os.File { // The first request replaces the log of the child that Load has probed.
		file, _ := os.Create(stem(os.Args[0]) + ".log")
		return file
	})
	rules := strings.Split(string(script), "\n")
	say := func(reply string) {
		for line := range strings.SplitSeq(reply, ";") {
			switch line = strings.TrimSpace(line); line {
			case "":
			case "EXIT":
				os.Exit(3)
			case "HANG":
				time.Sleep(time.Hour)
			case "HUGE":
				fmt.Println(strings.Repeat("x", maxLineBytes))
			default:
				fmt.Println(line)
			}
		}
	}
	say(rules[0])
	for in := bufio.NewScanner(os.Stdin); in.Scan(); {
		request := withoutIDAndTime(in.Text())
		if !strings.HasPrefix(request, "drop") {
			fmt.Fprintln(log(), request)
		}
		say(replyTo(request, rules[1:]))
	}
	return 0
}

func withoutIDAndTime(request string) string {
	words := strings.Fields(request)
	switch {
	case words[0] == "begin":
		words = append(words[:1], words[2:]...)
	case len(words) > 2:
		words = append(words[:1], words[3:]...)
	}
	return strings.Join(words, " ")
}

func replyTo(request string, rules []string) string {
	for i, rule := range rules {
		if prefix, reply, ok := strings.Cut(rule, " => "); ok && strings.HasPrefix(request, strings.TrimSpace(prefix)) {
			if !strings.HasSuffix(reply, "AGAIN") {
				rules[i] = ""
			}
			return strings.TrimSuffix(reply, "AGAIN")
		}
	}
	switch name, _, _ := strings.Cut(request, " "); name {
	case "begin", "drop", "trace":
		return ""
	case "access", "scan", "prepare":
		return "granted"
	default:
		return "ok"
	}
}

var children int

// scripted is a loaded child.
type scripted struct {
	*program
	t *testing.T
}

// writeChild returns the path of a new child with a script.
func writeChild(t *testing.T, script ...string) string {
	t.Helper()
	children++
	path := platform.StandIn(t, fmt.Sprint("child", children))
	if err := os.WriteFile(stem(path)+".script", []byte(strings.Join(script, "\n")), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { // Windows cannot remove a running program.
		for _, p := range programs {
			if stem(p.Path) == stem(path) && p.child != nil {
				release(&p.child.supervised)
			}
		}
	})
	return path
}

// writeWrappedChild is like writeChild, but returns a shell script that executes the child. A program is hashed at every start,
// which takes long for the test binary.
func writeWrappedChild(t *testing.T, script ...string) string {
	t.Helper()
	path := writeChild(t, script...)
	if runtime.GOOS != "windows" {
		path += ".sh"
		if err := os.WriteFile(path, []byte("#!/bin/sh\nexec \"${0%.sh}\"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	return path
}

func load(t *testing.T, declarations string, rules ...string) scripted {
	t.Helper()
	return loadChild(t, writeWrappedChild(t, append([]string{greeting + ";" + declarations + ";ready"}, rules...)...))
}

func loadChild(t *testing.T, path string) scripted {
	t.Helper()
	if _, err := Load([]string{path}, nil); err != nil {
		t.Fatal(err)
	}
	return scripted{programs[len(programs)-1], t}
}

func (s scripted) protocol() *txnproto.Protocol { return txnproto.MustProtocol(s.Name) }

// requests returns what the child has received after its controllers were created, separated by semicolons.
func (s scripted) requests() string {
	s.t.Helper()
	var all []string
	for line := range strings.Lines(s.log()) {
		if !strings.HasPrefix(line, "new") {
			all = append(all, strings.TrimSpace(line))
		}
	}
	return strings.Join(all, "; ")
}

func (s scripted) log() string {
	s.t.Helper()
	file, err := os.Open(stem(s.Path) + ".log")
	if err != nil {
		s.t.Fatal(err)
	}
	defer file.Close()
	text, _ := io.ReadAll(file)
	return string(text)
}

// bugOf returns the bug with which f panics.
func bugOf(t *testing.T, f func()) (bug *userbug.Error) {
	t.Helper()
	defer func() {
		t.Helper()
		v := recover()
		if bug = userbug.Of(v); bug == nil {
			t.Fatalf("got the panic %v, want a bug of the user's", v)
		}
	}()
	f()
	return nil
}

func writeFile(t *testing.T, dir, name, text string) string {
	t.Helper()
	path := filepath.Join(dir, name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}
