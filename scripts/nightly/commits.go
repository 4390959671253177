package main

import (
	"fmt"
	"os/exec"
	"strings"
)

// mostCommits is how many a report, and a line of the history, name.
const mostCommits = 30

// named is a commit as people write it, and whether the tree was modified when it was built.
func named(commit string) string {
	hash, rest, modified := strings.Cut(commit, ", ")
	if hash = hash[:min(7, len(hash))]; modified {
		hash += ", " + rest
	}
	return hash
}

// commitsBetween names those of a program that the older one does not have, the newest first;
// none where git does not know.
func commitsBetween(older, newer string) []string {
	older, _, _ = strings.Cut(older, ",")
	newer, _, _ = strings.Cut(newer, ",")
	if older == "" || newer == "" {
		return nil
	}
	text, err := exec.Command("git", "log", "--format=%h %an: %s", older+".."+newer, "--").Output()
	if err != nil || len(text) == 0 {
		return nil
	}
	return strings.Split(strings.TrimSpace(string(text)), "\n")
}

// suspicion is that something has become worse since a night.
type suspicion struct {
	since    *entry
	title    string // of that night
	settings string // of a run that shows it
	speed    bool   // it is the program that has become slower
}

// commits names what is new since the night that the suspicion begins with, and how to find
// the commit that did it.
func (r *report) commits(s *suspicion, tonight string) {
	title := "Commits since " + s.title
	older, newer := s.since.Commit, tonight
	all := commitsBetween(older, newer)
	switch {
	case older == "" || newer == "":
		r.say(title, "Unknown: one of the builds has no Git revision.")
	case len(all) > 0:
		list := strings.Join(all[:min(mostCommits, len(all))], "\n")
		if more := len(all) - mostCommits; more > 0 {
			list += fmt.Sprintf("\nand %d older commits", more)
		}
		r.code(title, list)
	case strings.TrimSuffix(older, ", modified") == strings.TrimSuffix(newer, ", modified"):
		r.say(title, "None.")
	default:
		r.say(title, "Git lists no commits between "+named(older)+" and "+named(newer)+".")
	}
	if strings.Contains(older+newer, ", modified") {
		r.say(title, "A build had uncommitted changes ("+named(older)+" → "+named(newer)+"), which may affect the results.")
	}
	if s.settings != "" && len(all) > 1 {
		r.say(title, "To bisect, run this in a clean working tree:")
		r.code(title, bisection(older, newer, s))
	}
}

// bisection is the commands that find the first bad commit: they compare its runs, or its
// speed, with those of the last good one.
func bisection(good, bad string, s *suspicion) string {
	good, _, _ = strings.Cut(good, ",")
	bad, _, _ = strings.Cut(bad, ",")
	pairs := "--pairs 1 "
	if s.speed {
		pairs = ""
	}
	return "git checkout -q " + good[:min(12, len(good))] + " && go build -o /tmp/good ./cmd/simulate && git checkout -q -\n" +
		"git bisect start " + bad[:min(12, len(bad))] + " " + good[:min(12, len(good))] + "\n" +
		"git bisect run sh -c 'go build -o /tmp/new ./cmd/simulate || exit 125\n" +
		"  /tmp/good compare " + pairs + "/tmp/good /tmp/new -- " + strings.ReplaceAll(s.settings, "'", `'\''`) + "\n" +
		"  s=$?; [ $s = 2 ] && s=125; exit $s'\n" +
		"git bisect reset"
}
