package webresult

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/base/message"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

func TestReferencesToSettingsTravelWithTheResult(t *testing.T) {
	sent := &result.Result{}
	sent.SetWhy(message.Use("replication", "raft"))
	sent.SetIsolationNote(message.Setting("check-window"))
	sent.AddNotes(finding.Note(finding.Reconnaissance, note.Args{}), finding.Note(finding.Unmodelled, note.Args{DetailMessage: message.Setting("start-time")}))
	text, err := Encode(sent)
	if err != nil {
		t.Fatal(err)
	}
	received, err := Decode(text)
	if err != nil {
		t.Fatal(err)
	}
	got := []message.Message{received.Messages().Why, received.Messages().IsolationNote, received.NoteDetails[1].Detail()}
	want := []message.Message{message.Use("replication", "raft"), message.Setting("check-window"), message.Setting("start-time")}
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}
}
