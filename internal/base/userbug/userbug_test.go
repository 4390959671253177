package userbug

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/registry"
)

// This test is an extension, and Watch stands in for the engine that calls it.
func init() {
	registry.New[int](registry.Protocol).Add("mine", 0)
}

func asHost(t *testing.T) {
	old := hosts
	hosts = []string{"internal/base/userbug.Watch"}
	t.Cleanup(func() { hosts = old })
}

func TestOf(t *testing.T) {
	cause := errors.New("no lock")
	var bug *Error
	access := func() error {
		defer func() { bug = Of(recover()) }()
		panic(cause)
	}
	if _ = Watch(time.Hour, access); bug != nil {
		t.Errorf("got %q for a call that is not from the engine", bug)
	}
	asHost(t)
	if _ = Watch(time.Hour, access); bug == nil || !errors.Is(bug, cause) || !strings.Contains(bug.Text, "(userbug_test.go:29):\n  no lock") {
		t.Errorf("got %v, want the line of the panic", bug)
	}
	if known := Errorf("known"); Of(fmt.Errorf("wrapped: %w", known)) != known {
		t.Error("a wrapped bug is not found")
	}
}

func TestWatchFindsACallThatDoesNotReturn(t *testing.T) {
	asHost(t)
	release := make(chan error)
	defer close(release)
	err := Watch(samples*time.Millisecond, func() error { return <-release })
	if bug, ok := errors.AsType[*Error](err); !ok || !bug.Hang || !strings.Contains(bug.Text, "(userbug_test.go:") {
		t.Errorf("got %v, want a hang with its line", err)
	}
}
