//go:build long

package cli

import (
	"html"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	// printedCommand matches a command that ends its line, after a colon, a label or an indent.
	printedCommand = regexp.MustCompile(`(?m)(?:: |^ +)simulate ([a-z]+(?: .*)?)$`)
	printedFlag    = regexp.MustCompile(`--([a-z][a-z-]*)(?: (FILE|json|none --fault \S+|none|worst|both|buffered|oracle|"[^"]*"|\d[\w.%]*[\w%]|\d))?`)
	htmlCommand    = regexp.MustCompile(`>(simulate [^<]*--[^<]*)<`)
)

// suggestionsIn returns the command lines that the output of a command suggests. A flag belongs to the command that
// the output names for settings, if it is one, and otherwise to the printing command.
func suggestionsIn(t *testing.T, args []string, output string) (all [][]string) {
	output = regexp.MustCompile(` \\\n +`).ReplaceAllString(output, " ")
	root := newRootCommand(&environment{out: io.Discard})
	printing, _, _ := root.Find(args)
	var rerun []string
	if m := regexp.MustCompile(`its flag(?: in|, as in|s to):\s+simulate (.*)`).FindStringSubmatch(output); m != nil {
		rerun = words(t, m[1])
	}
	for _, m := range printedCommand.FindAllStringSubmatch(output, -1) {
		if strings.HasSuffix(m[1], " [the same settings]") {
			all = append(all, splitCommandLine(printing, args).as("sensitivity").without(outputFlags...).args())
		} else {
			all = append(all, words(t, m[1]))
		}
	}
	text := strings.Join(strings.Fields(printedCommand.ReplaceAllString(output, "")), " ")
	for _, at := range printedFlag.FindAllStringSubmatchIndex(text, -1) {
		flag, name, target := words(t, strings.Replace(text[at[0]:at[1]], "FILE", "page.html", 1)), text[at[2]:at[3]], args
		switch {
		case strings.HasPrefix(text[at[1]:], " in both simulate run commands"):
			target = words(t, "run --spec small.yaml")
		case strings.HasSuffix(text[:at[0]], "simulate run with "):
			target = words(t, "run --spec small.yaml")
		case strings.HasSuffix(text[:at[0]], "simulate tune with "):
			target = words(t, "tune --spec small.yaml --protocol 2pl --vary backoff --budget 40")
		case strings.HasSuffix(text[:at[0]], "simulate tune with a larger "):
			target = []string{"tune"}
		case (printing.Flags().Lookup(name) == nil || isSettingName(name)) && rerun != nil:
			target = rerun
		}
		c, _, _ := root.Find(target)
		switch f := c.Flags().Lookup(name); {
		case f == nil:
			t.Errorf("%s suggests --%s, which %s does not have", args, name, c.Name())
		case f.NoOptDefVal != "":
			all = append(all, append(slices.Clone(target), flag[0]))
		case len(flag) > 1:
			all = append(all, append(splitCommandLine(c, target).without(name).args(), flag...))
		}
	}
	return all
}

// Every command and flag that a broad set of commands suggests is accepted as printed.
func TestSuggestionsWork(t *testing.T) {
	writeFirstFiles(t)
	const small = "protocol: [2pl, occ]\ndistribution: zipfian\nreplication: quorum\nkeys: 200\nclients: 8\nrequests: 100\nstarvation-after: 30ms\n"
	const steady = "protocol: 2pl\ndistribution: uniform\nreplication: quorum\nlog-writes: async\nrequests: 1000\nseed: 1..3\n"
	for name, text := range map[string]string{
		"small.yaml": small, "steady.yaml": steady, "slower.yaml": steady + "fsync: lognormal:535us,0.3\n",
		"fault.yaml": "protocol: 2pl\ndistribution: uniform\nclients: 2\nshards: 1\nduration: 1s\nfault: crash:leader0@400ms+200ms\n",
	} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	tried, printed := map[string]bool{}, ""
	for _, line := range []string{
		"run --spec small.yaml",
		"run --spec small.yaml --out sweep",
		"run --spec small.yaml --metric p99 --require 'p99 < 1h' --html first.html",
		"run --spec small.yaml --details",
		"run --spec small.yaml --clients 1..21 --requests 10",
		"run --spec small.yaml --format json > one.json",
		"run --spec small.yaml --fsync 1ms --clients 8 --format json > other.json",
		"run --spec fault.yaml --out faults",
		"run --spec small.yaml --protocol 2pl --until 'p99 > 20ms'",
		"run --spec steady.yaml --out steady", "run --spec slower.yaml --out slower",
		"report sweep", "report sweep --details", "report sweep --metric p99 --html second.html", "report one.json", "report one.json other.json", "report faults",
		"compare one.json other.json", "compare one.json other.json --details", "compare steady slower", "compare steady slower --format markdown",
		"nightly --spec steady.yaml", "nightly --spec slower.yaml", "nightly --spec slower.yaml --details",
		"tune --spec small.yaml --protocol 2pl --vary backoff --budget 40",
		"tune --spec small.yaml --protocol 2pl --vary backoff --budget 40 --format json > tuning.json", "report tuning.json",
		"sensitivity --spec small.yaml --vary fsync=2ms", "sensitivity --spec small.yaml --vary fsync=2ms --format json > analysis.json", "report analysis.json",
		"verify sweep", "explain --protocol 2pl,occ", "lab write-skew", "lab last-seat --copy 'my lab'",
	} {
		line, file, _ := strings.Cut(strings.Replace(line, "json > ", "json|", 1), "|")
		args := words(t, line)
		out, errs, code := command(shared, "", args...)
		if code == exitBadInput {
			t.Fatalf("%s: %s", line, errs)
		}
		if file != "" {
			if err := os.WriteFile(file, []byte(out), 0o600); err != nil {
				t.Fatal(err)
			}
			continue
		}
		if at := slices.Index(args, "--html"); at > 0 {
			for _, m := range htmlCommand.FindAllStringSubmatch(fileText(t, args[at+1]), -1) {
				out += "  " + html.UnescapeString(m[1]) + "\n"
			}
		}
		printed += out
		for _, s := range suggestionsIn(t, args, out+errs) {
			if s[0] == "sensitivity" && !slices.Contains(s, "--vary") {
				s = append(s, "--vary", "fsync=2ms") // to save time
			}
			if key := strings.Join(s, " "); !tried[key] {
				tried[key] = true
				if _, _, code := command(brief, "", s...); code != exitBadInput {
					continue
				}
				// A shortened run may lack what a flag names, such as a request.
				if _, errs, code := command(shared, "", s...); code == exitBadInput {
					t.Errorf("%s suggests %s: %s", line, key, errs)
				}
			}
		}
	}
	for _, found := range onlyForSh.FindAllString(strings.ReplaceAll(printed, "\\\n", ""), -1) {
		t.Errorf("cmd.exe cannot run %s", found)
	}
	t.Logf("tried %d suggestions", len(tried))
	for _, want := range []string{"Trace: --follow worst", "  trace: simulate run", "simulate sensitivity", "add or replace its flag in", "sweep/spec.yaml --extend both", "--fault none --fault crash:", "BELOW TOLERANCE", "--accept"} {
		if !strings.Contains(printed, want) {
			t.Errorf("no command has printed %q", want)
		}
	}
}
