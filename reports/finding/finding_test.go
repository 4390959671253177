package finding

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/reports/result/note"
)

func TestRowsAreConsistent(t *testing.T) {
	for _, r := range table {
		if rowOf(r.kind) != r {
			t.Errorf("%s is defined twice", r.kind)
		}
		if successor := (note.Note{Kind: r.kind}).Upgraded().Kind; successor != r.kind {
			t.Errorf("%s has a row, but is read as %s", r.kind, successor)
		}
		if (r.severe == nil) != (r.ifSevere == 0) {
			t.Errorf("%s needs both severe and ifSevere, or neither", r.kind)
		}
		if r.caveat == nil && (r.detect != nil || r.severe != nil || r.otherWork) {
			t.Errorf("%s has the columns of a caveat, but not its wording", r.kind)
		}
		for _, kind := range r.supersedes {
			if !slices.Contains(Kinds(), kind) {
				t.Errorf("%s supersedes %s, which has no row", r.kind, kind)
			}
		}
	}
}

// The texts are those that release 0.12.0 stored.
func TestRetiredKindsKeepTheirWording(t *testing.T) {
	for _, stored := range []note.Note{
		{Kind: "clients-saturated", Text: "bottleneck: all clients are busy, so arrivals queue (--clients)"},
		{Kind: "fault-not-started", Args: note.Args{Subject: "crash", Duration: 2e9, Limit: 1e9}, Text: "crash did not start: it was scheduled 2s after the clients started, but the run ended after 1s"},
		{Kind: "fault-without-effect", Args: note.Args{Subject: "cut", Detail: "n1"}, Text: "cut had no effect: both sides were n1"},
		{Kind: "script-failures", Args: note.Args{Count: 1, Detail: "x"}, Text: "1 script execution failed: x"},
		{Kind: "think-time-ignored", Args: note.Args{Subject: "think", Detail: "(why)"}, Text: "ignored: think has no effect (why)"},
		{Kind: "warmup-too-short", Args: note.Args{Subject: Warmup, Duration: 1e9}, Text: "the warm-up of 1s is too short, so the results have initialization bias"},
		{Kind: "window-too-short", Args: note.Args{Duration: 1e9}, Text: "the measurement window of 1s is too short for reliable confidence intervals"},
	} {
		if n := stored.Upgraded(); Note(n.Kind, n.Args).Text != stored.Text {
			t.Errorf("%s became %+v", stored.Kind, Note(n.Kind, n.Args))
		}
	}
}

func TestChangesAreStoredWithTheirText(t *testing.T) {
	n := Note(AwaitsRetries, note.Args{Changes: note.Changes{}.Set("retry", "immediate").Omit("backoff").Omit("jitter")})
	const want = `{"advice":"--retry immediate without --backoff and --jitter",` +
		`"changes":[{"setting":"retry","value":"immediate"},{"setting":"backoff"},{"setting":"jitter"}]}`
	stored, err := json.Marshal(n.Args)
	if err != nil || string(stored) != want {
		t.Errorf("got %s, %v; want %s", stored, err, want)
	}
	var read note.Args
	if err := json.Unmarshal(stored, &read); err != nil || !cmp.Equal(read, n.Args) {
		t.Errorf("read %+v, %v; want %+v", read, err, n.Args)
	}
}

// Release 0.5.0 stored advice only as text.
func TestStoredAdviceIsKept(t *testing.T) {
	const stored = `{"kind":"window-too-short","category":"remark","args":{"duration_ns":6355139533,"advice":"--requests 13400 or more"},
		"text":"the measurement window of 6.36s is too short for reliable confidence intervals: use --requests 13400 or more"}`
	var n note.Note
	if err := json.Unmarshal([]byte(stored), &n); err != nil {
		t.Fatal(err)
	}
	if n = n.Upgraded(); !cmp.Equal(n, Note(ShortWindow, n.Args)) {
		t.Errorf("read %+v; want the same note as %+v", n, Note(ShortWindow, n.Args))
	}
}

func TestKindOfALaterRelease(t *testing.T) {
	n := note.Note{Kind: "new", Category: note.Caveat, Text: "as stored"}
	found := Collect(Caveats{{Kind: "newer"}}, []note.Note{n}, Context{})
	if Message(n).String() != n.Text || len(found) != 1 || found[0].Kind != n.Kind || found[0].Severity != Warning {
		t.Errorf("got %q and %+v, want only the note, as a warning with its stored text", Message(n), found)
	}
}
