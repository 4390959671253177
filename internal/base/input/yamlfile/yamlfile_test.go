package yamlfile

import (
	"fmt"
	"strings"
	"testing"
)

func TestLimits(t *testing.T) {
	aliases, indented := "a0: &a0 [1,1]\n", ""
	for i := range 30 {
		aliases += fmt.Sprintf("a%d: &a%[1]d [*a%d, *a%[2]d]\n", i+1, i)
		indented += strings.Repeat(" ", i) + "a:\n"
	}
	for text, want := range map[string]string{
		aliases:                            "aliases expanded",
		strings.Repeat("-\n", 5002):        "more keys",
		"{" + strings.Repeat("a,", 5002):   "more keys",
		"a:\n\tb: 1":                       "indented with a tab",
		"a: &a [*a]":                       "aliases expanded",
		indented:                           "f:17:18: nested deeper",
		"a: " + strings.Repeat("[", 99):    "nested deeper",
		strings.Repeat("- ", 99):           "nested deeper",
		strings.Repeat("? ", 99):           "nested deeper",
		"a: " + strings.Repeat("!t ", 99):  "nested deeper",
		"a: " + strings.Repeat("&t ", 99):  "nested deeper",
		strings.Repeat("a: 1\n", 5001):     "more keys",
		strings.Repeat("k", 129) + ": [1]": "a key of 129 bytes",
		"a: [1]\n---\nb: [1]":              "multiple YAML documents",
	} {
		var into map[string][]string
		if err := Unmarshal("f", []byte(text), &into); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.30q: %v, want %s", text, err, want)
		}
	}
}

func TestAliasesAndPastedSpaces(t *testing.T) {
	var got map[string]map[string]string
	err := Unmarshal("f", []byte("a: &a\n\u00a0\u00a0x:\u00a01\nb: *a\nc: {<<: *a, y: 2}"), &got)
	if want := "map[a:map[x:1] b:map[x:1] c:map[x:1 y:2]]"; err != nil || fmt.Sprint(got) != want {
		t.Errorf("%v, %v, want %s", got, err, want)
	}
}

func TestNumbersKeepTheirSpelling(t *testing.T) {
	var got struct {
		Run  map[string]string
		List []string
	}
	err := Unmarshal("f", []byte("run: {a: 010, b: &x 2.000}\nlist: [0x10, 1.50, *x]"), &got)
	if text := fmt.Sprint(got); err != nil || text != "{map[a:010 b:2.000] [0x10 1.50 2.000]}" {
		t.Errorf("%s, %v", text, err)
	}
}
