package cpushare

import (
	"slices"
	"strings"
	"testing"
)

func TestGroupsOfThreeNodes(t *testing.T) {
	for _, c := range []struct {
		text, canonical, groups string
		missing                 []int
	}{
		{"none", "none", "n1/n2/n3", nil},
		{"all", "all", "clients+n1+n2+n3", nil},
		{"clients:2", "clients:2", "clients:2/n1/n2/n3", nil},
		{"n3:4/n2+clients+n1", "clients+n1+n2/n3:4", "clients+n1+n2/n3:4", nil},
		{"n10+n2:2/n4", "n2+n10:2/n4", "n1/n2:2/n3", []int{9, 3}},
	} {
		s, err := Parse(c.text)
		groups := Sharing{Groups: s.In(3)}.String()
		if err != nil || s.String() != c.canonical || groups != c.groups || !slices.Equal(s.Beyond(3), c.missing) {
			t.Errorf("got %v, %s, %v and the error %v, want %+v", s, groups, s.Beyond(3), err, c)
		}
	}
}

func TestErrors(t *testing.T) {
	for want, texts := range map[string]string{
		"named twice":    "n1+n1 clients/n1+clients",
		"nor a node":     "n0 n01 1 n1+ n1/ :2 all:2 oracle",
		"number of CPUs": "n1: n1:0 n1:4097 n1:2+n2",
	} {
		for text := range strings.FieldsSeq(texts) {
			if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%s: got %v, want %q", text, err, want)
			}
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add("n3:4/clients+n1+n2")
	f.Fuzz(func(t *testing.T, text string) {
		s, _ := Parse(text)
		if again, err := Parse(s.String()); err != nil || again.String() != s.String() {
			t.Errorf("%v is read as %v, with the error %v", s, again, err)
		}
	})
}
