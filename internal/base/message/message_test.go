package message

import (
	"errors"
	"fmt"
	"io/fs"
	"testing"
	"time"
)

// bracketed stands for the web UI's renderer.
var bracketed Renderer = func(p Part) string {
	switch {
	case !p.ShownBy(Browser):
		return ""
	case p.Kind == KindText:
		return p.Text
	default:
		return "[" + p.Text + "=" + p.Value + "]"
	}
}

func check(t *testing.T, m Message, commandLine, browser string) {
	t.Helper()
	if got := m.String(); got != commandLine {
		t.Errorf("command line: got %q, want %q", got, commandLine)
	}
	if got := bracketed.Render(m); got != browser {
		t.Errorf("browser: got %q, want %q", got, browser)
	}
}

func TestReferences(t *testing.T) {
	check(t, Sprintf("raise %v", Setting("nodes")), "raise --nodes", "raise [nodes=]")
	check(t, Sprintf("(%s)", SettingValue("logic", "node")), "(--logic node)", "([logic=node])")
	check(t, Use("mpl", "2"), "use --mpl 2", "set [mpl=] to 2")
	check(t, Sprintf("3 more%v.", CommandLineOnly("; see --details")), "3 more; see --details.", "3 more.")
	check(t, Either(Use("mpl", "2"), Use("rate", "0")), "use --mpl 2", "set [rate=] to 0")
	check(t, Join([]Message{Option("budget"), Syntax("FILE#NUMBER")}, ", "), "--budget, FILE#NUMBER", "[budget=], [FILE#NUMBER=]")
	// Text that only looks like a flag, such as a user's input, is not a reference.
	check(t, Sprintf("%q for %v", "--mpl", Setting("rate")), `"--mpl" for --rate`, `"--mpl" for [rate=]`)
}

func TestSprintfAgreesWithFmt(t *testing.T) {
	mpl := Setting("mpl")
	for _, c := range []struct {
		format string
		args   []any
	}{
		{"95%% of %d, %v", []any{3, mpl}},
		{"%.3s|%5.1f|%-4d|%q|%v%%", []any{"abcdef", 2.25, 7, "50%d", mpl}},
		{"%s %v %[1]s %v %[3]v", []any{"a", mpl, time.Second}},
		{"%q %.3s", []any{mpl, fs.ErrNotExist}},
	} {
		if got, want := Sprintf(c.format, c.args...).String(), fmt.Sprintf(c.format, c.args...); got != want {
			t.Errorf("%s: got %q, want %q", c.format, got, want)
		}
	}
}

func TestErrorsKeepReferencesWhenWrapped(t *testing.T) {
	cause := Errorf("%w: want %v", fs.ErrNotExist, Setting("sql"))
	other := Errorf("raise %v", Setting("nodes"))
	err := fmt.Errorf("link: %w (run 2)", errors.Join(cause, errors.New("--sql"), Errorf("replicas: %w", other)))
	check(t, Of(err), err.Error(), "link: file does not exist: want [sql=]\n--sql\nreplicas: raise [nodes=] (run 2)")
	if !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("%v does not wrap its cause", err)
	}
}

func TestRestoreKeepsOnlyTheMessageOfTheText(t *testing.T) {
	m := Setting("mpl")
	if got := Restore("--mpl", m); len(got) != 1 || got[0].Kind != KindSetting {
		t.Errorf("got %+v, want the reference", got)
	}
	for _, outdated := range []Message{nil, m} {
		if got := Restore("--rate", outdated); got.String() != "--rate" || got[0].Kind != KindText {
			t.Errorf("got %+v, want only the text", got)
		}
	}
}
