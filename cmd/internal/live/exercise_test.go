package live

import (
	"strings"
	"testing"

	"interleave/cmd/internal/weblink"
	"interleave/reports/result"
	"interleave/txnproto/history"
)

func TestIsolationOfARun(t *testing.T) {
	for _, c := range []struct {
		promised, found string
		required        history.Level
		allowed         bool
		weakness        string
	}{
		{"serializable", "serializable", history.Serializable, true, ""},
		{"strict-serializable", "serializable", history.Serializable, true, ""},
		{"snapshot", "serializable", history.Serializable, false, "guarantees only snapshot isolation"},
		{"none", "serializable", history.ReadUncommitted, false, "guarantees no isolation"},
		{"serializable", "snapshot", history.Serializable, false, "has a history that violates serializability"},
		{"serializable", "unchecked", history.Serializable, false, "ran without the isolation check"},
		{"snapshot", "unchecked", history.Snapshot, false, "ran without the isolation check"},
		{"snapshot", "snapshot", history.ReadCommitted, true, "guarantees only snapshot isolation"},
		// Neither of these two levels implies the other.
		{"snapshot", "serializable", history.RepeatableRead, false, "guarantees only snapshot isolation"},
		{"repeatable-read", "serializable", history.Snapshot, false, "guarantees only repeatable read"},
		{"none", "none", history.NoLevel, true, "guarantees no isolation"},
		{"serializable", "unchecked", history.NoLevel, true, ""},
	} {
		got := judgeIsolation(result.Isolation{Promised: c.promised, Found: c.found}, c.required)
		if got.Allowed != c.allowed || got.Weakness != c.weakness {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}

// releasedExercise is a link without a text or a level. Release 0.5.0 shows releasedCode for it, whatever the protocol.
const (
	releasedExercise = "replication=quorum&requests=100&warmup=10ms&distribution=uniform&goal=throughput>=1&free=protocol&version=0.5.0"
	releasedCode     = "c9c2d547"
)

func TestVerdictDependsOnIsolation(t *testing.T) {
	const givenUp, allowed = "solved, but isolation was given up", "solved with weaker isolation, which the exercise allows"
	for _, c := range []struct {
		protocols, level string
		solved, weakened bool
		verdict          string
	}{
		{"2pl", "", true, false, "solved"},
		{"none", "", true, true, givenUp},
		{"si", "", true, true, givenUp},
		{"none,2pl", "", true, false, "solved"},
		{"none,si", "serializable", false, false, "not solved"},
		{"none,2pl", "serializable", true, false, "solved"},
		{"none", "snapshot", false, false, "not solved"},
		{"si", "snapshot", true, true, allowed},
		{"none", "none", true, true, allowed},
	} {
		e := run(t, releasedExercise+"&protocol="+c.protocols+"&isolation="+c.level).exercise
		if e.Solved != c.solved || e.Weakened != c.weakened || e.Verdict != c.verdict || (e.Code == releasedCode) != (c.level == "") {
			t.Errorf("%+v: got %+v", c, e)
		}
	}
}

func TestExerciseRequiresSerializabilityByDefault(t *testing.T) {
	exercise := strings.TrimSuffix(releasedExercise, "&version=0.5.0") + "&protocol=none"
	explicit := run(t, exercise+"&isolation=serializable").exercise.Code
	for version, solved := range map[string]bool{ // order: independent cases
		"": false, "&version=0.12.0": false, "&version=99.0.0": false, "&version=0.11.0": true, "&defaults=0.11.0&version=0.12.0": true,
	} {
		// Claiming an earlier version changes the code.
		if e := run(t, exercise+version).exercise; e.Solved != solved || (e.Code == explicit) == solved {
			t.Errorf("%q: got %+v", version, e)
		}
	}
}

func TestCodeCoversTextAndLevel(t *testing.T) {
	code := func(address string) string {
		t.Helper()
		l, err := ParseLink(address)
		if err != nil {
			t.Fatal(err)
		}
		// A student hands in the link as String writes it.
		submitted, err := ParseLink(l.String())
		if err != nil || submitted.Text != l.Text || submitted.Isolation != l.Isolation {
			t.Fatalf("%s becomes %s (%v)", address, submitted, err)
		}
		s, err := submitted.Spec()
		if err != nil {
			t.Fatal(err)
		}
		return submitted.Judge(s, nil).Code
	}
	seen := map[string]bool{releasedCode: true}
	for _, fields := range []string{
		"isolation=serializable", "isolation=snapshot", "isolation=none", "task=A", "task=A&isolation=none", "task=A%26isolation=none%0A%23+100%25",
	} {
		got := code(releasedExercise + "&" + fields)
		if seen[got] {
			t.Errorf("with %s, the code %s is that of another exercise", fields, got)
		}
		seen[got] = true
	}
}

func TestLimitsOfATask(t *testing.T) {
	longest := "task=" + strings.Repeat("é", weblink.MaxTaskLength)
	if _, err := ParseLink(releasedExercise + "&" + longest); err != nil {
		t.Error(err)
	}
	for field, want := range map[string]string{ // order: each is tried alone
		longest + "x":                   "task: a text of 1001 characters is not allowed: want at most 1000",
		"isolation=strict-serializable": `isolation: "strict-serializable" is not allowed`,
	} {
		if _, err := ParseLink(releasedExercise + "&" + field); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
