package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"interleave/sim"
)

// skewByScans is write skew between two scans of shard 1. It holds keys 1 and 3 under hash
// placement on two shards.
const skewByScans = `{"history":1,"level":"serializable","base_keys":4,"spec":%q}
{"commit":1,"scans":[{"lo":0,"hi":4,"shard":1}]}
{"install":1,"writes":[[1,1,0]]}
{"commit":2,"scans":[{"lo":0,"hi":4,"shard":1}]}
{"install":2,"writes":[[3,1,0]]}
{"records":4}
`

// oneCommit is the shortest rest of a history after its header.
const oneCommit = `
{"commit":1}
{"records":1}`

func TestCheckInput(t *testing.T) {
	with := func(spec string) string { return fmt.Sprintf(skewByScans, spec) }
	plain := with(`{"shards":2}`)
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(strings.ReplaceAll(plain, "\n", "\r\n"))
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		file string
		code int
		want string
	}{
		"plain":             {plain, exitFailed, "write skew"},
		"UTF-16":            {utf16, exitFailed, "write skew"},
		"blank lines":       {"\n" + strings.ReplaceAll(plain, "\n", "\n \t\n"), exitFailed, "write skew"},
		"line numbers":      {plain + "\n\n{}", exitBadInput, "line 9: unexpected data"},
		"NUL":               {plain[:100] + "\x00", exitBadInput, "line 2 has a NUL byte"},
		"other placement":   {with(`{"shards":2,"placement":"range","keys":4,"ops":1}`), exitOK, "observed serializable"},
		"unknown protocol":  {with(`{"protocol":"mine","param":{"mine.x":"1"},"shards":2}`), exitFailed, "write skew"},
		"unknown setting":   {with(`{"shards":2,"stripe":8}`), exitBadInput, "scans cannot be checked"},
		"duplicate setting": {with(`{"shards":2,"shards":3}`), exitBadInput, "scans cannot be checked"},
		"no scans":          {`{"history":1,"spec":"\"a\u001b\": 8"}` + oneCommit, exitOK, "ignored"},
		"control codes":     {`{"history":1,"protocol":"a\nb\u001b"}` + oneCommit, exitOK, `a\nb\x1b, seed 0`},
		"no commits":        {`{"history":1}` + "\n" + `{"records":0}`, exitBadInput, "no transaction commits"},
		"huge number":       {`{"history":1,"base_keys":18446744073709551616}`, exitBadInput, "number above 18446744073709551615"},
		"huge name":         {`{"history":1,"` + strings.Repeat("x", 1e5) + `":1}`, exitBadInput, "unknown field"},
	} {
		out, errs, code := command(nil, c.file, "check", "-")
		if all := out + errs; code != c.code || !strings.Contains(all, c.want) || len(all) > 1000 || strings.Contains(all, "\x1b") {
			t.Errorf("%s: exit %d: %.1000s", name, code, all)
		}
	}
}

// checkFacts reduces any release's check output to what does not depend on wording: protocol,
// seed, levels, counts, anomalies, and the transactions, keys and versions of every edge.
func checkFacts(t *testing.T, out string) string {
	t.Helper()
	head, body, _ := strings.Cut(oneLine(out), "transactions:")
	body = regexp.MustCompile(`\((\d+) dependency cycles?\)`).ReplaceAllString(body, "×$1") // as counts were written before 0.10
	body = regexp.MustCompile(`\([^()]*\): cycle`).ReplaceAllString(body, "")               // the description of an anomaly
	facts := regexp.MustCompile(`\S*\d[\w-]*|\w+-[\w-]+|OTV|\b[rw]{2}\b|predicate|snapshot|serializable`).FindAllString(body, -1)
	for _, field := range []string{`(\S+, seed \d+)`, `(?:found|observed) ([a-z-]+)`, `(?:promised:?|guaranteed) ([a-z-]+)`} {
		m := regexp.MustCompile(field).FindStringSubmatch(head)
		if m == nil {
			t.Fatalf("no %s in:\n%s", field, out)
		}
		facts = append(facts, m[1])
	}
	return strings.Join(facts, " ")
}

// A long history is checked online. Its last transaction reads a discarded version, which takes a
// second pass over the file.
func TestCheckLongHistory(t *testing.T) {
	defer func(old int64) { wholeHistoryBytes = old }(wholeHistoryBytes)
	wholeHistoryBytes = 1 << 10
	const n = 1000
	var text strings.Builder
	text.WriteString(`{"history":1,"level":"serializable"}` + "\n")
	for i := 1; i <= n; i++ {
		fmt.Fprintf(&text, `{"commit":%d,"begin_ns":%[1]d,"end_ns":%[1]d,"writes":1}`+"\n"+`{"install":%[1]d,"writes":[[0,%[1]d,0]]}`+"\n", i)
	}
	fmt.Fprintf(&text, `{"commit":%d,"begin_ns":%[1]d,"end_ns":%[1]d,"writes":0,"reads":[[0,%d],[0,1]]}`+"\n"+`{"records":%d}`, n+1, n, 2*n+1)
	file := filepath.Join(t.TempDir(), "long.jsonl")
	if err := os.WriteFile(file, []byte(text.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	if out, errs, code := command(nil, "", "check", file); code != exitFailed || !strings.Contains(out, "G-single") {
		t.Errorf("file: exit %d: %.500s%s", code, out, errs)
	}
	if out, errs, code := command(nil, text.String(), "check", "-"); code != exitBadInput || !strings.Contains(errs, "T1001 read key 0") {
		t.Errorf("pipe: exit %d: %.500s%s", code, out, errs)
	}
}

// The header's network decides where the rows of these runs are.
func TestCheckHistoriesOfRegions(t *testing.T) {
	file := filepath.Join(t.TempDir(), "h.jsonl")
	for _, flags := range []string{
		"--protocol 2pl --regions three-zones",
		"--protocol slog --network three-zones --shards 6 --keys 40 --ops 3 --scan 0.3 --insert 0.3 --update 0.4",
	} {
		args := strings.Fields("run --jobs 1 --distribution uniform --replication quorum --requests 200 --warmup 0s --history " + file + " " + flags)
		if out, errs, code := command(sim.Run, "", args...); code != exitOK {
			t.Fatalf("%s: exit %d: %s%s", flags, code, out, errs)
		}
		if out, errs, code := command(nil, "", "check", file); code != exitOK || errs != "" {
			t.Errorf("%s: exit %d: %s%s", flags, code, out, errs)
		}
		if err := os.Remove(file); err != nil {
			t.Fatal(err)
		}
	}
}
