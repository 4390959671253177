package cli

import (
	"encoding/json"
	"io"
	"os"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"interleave/internal/testutil/released"
	"interleave/reports"
	"interleave/reports/render/page"
	"interleave/reports/result"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

func TestResultsRedirectedByPowerShell(t *testing.T) {
	text := released.Text(t, "0.2.0", "results.json")
	wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(strings.ReplaceAll(text+"\n", "\n", "\r\n"))
	out, errs, _ := command(nil, wide, "report", "-", "--format", "json")
	wantValues(t, text, out+errs, "")
}

func TestBadResultFilesNameTheCause(t *testing.T) {
	t.Chdir(t.TempDir())
	for want, text := range map[string]string{
		"run 1, throughput: unexpected string": `{"runs":[{"throughput":"1"}]}`,
		"result format: want the output of":    `{"version":"0.12.0"}`,
		"truncated":                            `{"runs":[{"spec"`,
		"throughput: -1 is not":                `{"runs":[{"digest":"a","spec":{"seed":1},"throughput":-1}]}`,
		"confidence.batches: 1 is":             `{"runs":[{"digest":"a","spec":{"seed":1},"confidence":{"batches":1}}]}`,
		"line 1 is not valid UTF-8":            "{\"runs\":[{\"command\":\"5\xb5s\"}]}",
		"more values than the limit of 500000": `{"runs":[{"classes":[` + strings.Repeat("0,", 500_000) + "0]}]}",
	} {
		write(t, "r.json", text)
		wantOutput(t, "report r.json", exitBadInput, want)
	}
	for name, want := range map[string]string{"r.json": "has a NUL byte", "r" + store.RunSuffix: "larger than the limit"} {
		write(t, name, "{")
		if err := os.Truncate(name, 513<<20); err != nil {
			t.Fatal(err)
		}
		wantOutput(t, "report "+name, exitBadInput, want)
	}
}

func TestTextFromResultFilesStaysText(t *testing.T) {
	stored := released.Text(t, "0.2.0", "results.json")
	text := regexp.MustCompile(`: "`).ReplaceAllString(stored, `: "=\u001b[2J\nforged `)
	for _, format := range formats {
		out, errs, _ := command(nil, text, "report", "-", "--format", string(format))
		switch {
		case out == "" || strings.Contains(out+errs, "\x1b"):
			t.Errorf("%s: %q", format, out+errs)
		case format == "json":
			wantValues(t, text, out, ".runs[]")
		case strings.HasPrefix(string(format), "csv"):
			if !strings.Contains(out, `"'=`) || strings.Contains(out, `"=`) {
				t.Errorf("%s has a formula: %s", format, out)
			}
		case !strings.Contains(out, `\x1b[2J\nforged`):
			t.Errorf("%s: %s", format, out)
		}
	}
	enterReleases(t, "0.2.0")
	failed := strings.Replace(stored, `"verdict": "ok"`, `"verdict": "law", "why": "a\n\u001b"`, 1)
	if out, errs, _ := command(nil, failed, "compare", "0.2.0/results.json", "-"); !strings.Contains(out, `a\n\x1b`) {
		t.Errorf("compare: %q", out+errs)
	}
}

// FuzzResultFile checks that whatever is read can be rendered and compared without a panic.
func FuzzResultFile(f *testing.F) {
	stored := released.Text(f, "0.2.0", "results.json")
	baseline, err := reports.ReadJSON(strings.NewReader(stored))
	if err != nil {
		f.Fatal(err)
	}
	compact, _ := json.Marshal(baseline[:1])
	f.Add(`{"runs":` + string(compact) + "}")
	f.Add(`{"version":1,"runs":[{"digest":"a","spec":{"protocol":"2pl","seed":1}},{"digest":"b","spec":{"protocol":"2pl","seed":2}}]}`)
	f.Add(`{"runs":[{"digest":"a","verdict":"ok","spec":{"protocol":"occ"},"committed":9,"starved_count":1,"throughput":1e9,"confidence":{"batches":10},"classes":[{},{}]}]}`)
	f.Add(`{"runs":[{"digest":"a","spec":{"seed":1},"standard":{"counts":"x","response_times":[{}]}}]}`)
	f.Add(`{"runs":[{"digest":"a","verdict":"ok","spec":{"seed":1},"classes":[{}],"standard":{"counts":"x","response_times":[{"ok":true}]}},
		{"digest":"b","verdict":"ok","spec":{"seed":2},"standard":{"counts":"x"}},{"digest":"c","verdict":"ok","spec":{"seed":3}}]}`)
	f.Add(`{"runs":[{"digest":"a","verdict":"ok","spec":{"seed":1},"starved_count":1}]}`)
	long := `{"digest":"a","verdict":"ok","spec":{"protocol":"2pl","workload":"` + strings.Repeat("heading ", 300) + `",`
	for _, other := range []string{`"protocol":"to","ops":1,"keys":1`, `"ops":2,"keys":1`, `"ops":2,"keys":1}},` + long + `"ops":2,"keys":2`} { // no room for the table
		f.Add(`{"runs":[` + long + `"ops":1,"keys":1}},` + long + other + `}}]}`)
	}
	f.Fuzz(func(_ *testing.T, text string) { renderAndCompare(text, baseline) })
}

func renderAndCompare(text string, baseline []*reports.Result) {
	// An input gets zeros for the fields that it lacks, since few would otherwise be accepted.
	var file result.File
	if json.Unmarshal([]byte(text), &file) == nil {
		completed, _ := json.Marshal(file)
		_, _ = reports.ReadJSON(strings.NewReader(text))
		text = string(completed)
	}
	results, err := reports.ReadJSON(strings.NewReader(text))
	if err != nil {
		return
	}
	for _, format := range formats {
		_ = (&output{env: &environment{err: io.Discard, out: io.Discard}, format: format}).print(spec.New(), results)
	}
	_ = page.Write(io.Discard, results, nil, page.About{})
	for _, sides := range [][2][]*reports.Result{{baseline, results}, {results, baseline}} {
		if c, err := reports.Compare(sides[0], sides[1], 0.05); err == nil {
			_, _ = c.Text(reports.Width), c.Markdown()
			_, _ = c.JUnit(true)
		}
	}
}
