package history

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestLevelNames(t *testing.T) {
	for _, l := range append(Levels(), NoLevel) {
		got, err := ParseLevel(l.String())
		if err != nil || got != l {
			t.Errorf("%v: parsed %v, %v", l, got, err)
		}
	}
	_, err := ParseLevel("serialisable")
	if err == nil || !strings.Contains(err.Error(), `"serialisable"`) || !strings.Contains(err.Error(), "repeatable-read") {
		t.Errorf("error %v does not name the value and what is allowed", err)
	}
}

func TestNamesInJSON(t *testing.T) {
	in := struct {
		L Level
		K []Kind
		C Count
		E EdgeKind
	}{RepeatableRead, []Kind{G2Item, LostUpdate, Inconsistent}, Count{G1a, 3, true}, PredicateRW}
	text, err := json.Marshal(in)
	if err != nil {
		t.Fatal(err)
	}
	want := `{"L":"repeatable-read","K":["G2-item","lost-update","inconsistent"],` +
		`"C":{"anomaly":"G1a","count":3,"at_least":true},"E":"predicate rw"}`
	if string(text) != want {
		t.Errorf("got %s\nwant %s", text, want)
	}
	var back struct {
		L Level
		K []Kind
	}
	if err := json.Unmarshal(text, &back); err != nil || back.L != in.L || len(back.K) != 3 || back.K[1] != LostUpdate {
		t.Errorf("read back %+v, %v", back, err)
	}
}

func TestKindsAreNamed(t *testing.T) {
	seen := map[string]bool{}
	for k := range numKinds {
		if seen[k.String()] || k.Title() == "" {
			t.Errorf("kind %d is called %q, %q", k, k.String(), k.Title())
		}
		seen[k.String()] = true
	}
}

// The order is that of Berenson et al. 1995, figure 2.
func TestImplies(t *testing.T) {
	for pair, want := range map[[2]Level]bool{
		{Serializable, Snapshot}: true, {Snapshot, Snapshot}: true, {RepeatableRead, ReadCommitted}: true, {NoLevel, NoLevel}: true,
		{Snapshot, RepeatableRead}: false, {RepeatableRead, Snapshot}: false, {Serializable, StrictSerializable}: false,
	} {
		if pair[0].Implies(pair[1]) != want {
			t.Errorf("%v implies %v: want %t", pair[0], pair[1], want)
		}
	}
}

func TestHistoryWithoutALevelMustBeSerializable(t *testing.T) {
	for header, want := range map[string]Level{`{"history":1}`: Serializable, `{"history":1,"level":"none"}`: NoLevel} {
		if r, err := NewReader(strings.NewReader(header + "\n")); err != nil || r.Header.Level != want {
			t.Errorf("%s: got %+v, %v: want %v", header, r, err, want)
		}
	}
}
