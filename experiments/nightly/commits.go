package nightly

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"interleave/internal/base/shell"
	"interleave/internal/base/units"
	"interleave/reports/analysis/regress"
)

// maxCommits is how many commits a report or an entry lists.
const maxCommits = 30

// shortCommit abbreviates the hash, and keeps the note of a modified tree.
func shortCommit(commit string) string {
	hash, rest, modified := strings.Cut(commit, ", ")
	if hash = hash[:min(7, len(hash))]; modified {
		hash += ", " + rest
	}
	return hash
}

var commitHash = regexp.MustCompile(`^[0-9a-f]+$`)

// commitsBetween lists the commits after older up to newer, newest first. It returns nil if git
// does not know them.
func commitsBetween(older, newer string) []string {
	older, _, _ = strings.Cut(older, ",")
	newer, _, _ = strings.Cut(newer, ",")
	if !commitHash.MatchString(older) || !commitHash.MatchString(newer) {
		return nil
	}
	text, err := exec.Command("git", "log", "--format=%h %an: %s", older+".."+newer, "--").Output()
	if err != nil || len(text) == 0 {
		return nil
	}
	return strings.Split(strings.TrimSpace(string(text)), "\n")
}

// suspectRange is the span of commits, from a night until tonight, that introduced a regression.
type suspectRange struct {
	since    *entry
	title    string // of that night
	settings string // of a run that shows it
	cpuTime  bool   // the regression is in the CPU time of the simulator
}

// builds names both ends of the range, for a job without a clone.
func (r *report) builds(s *suspectRange, tonight string) {
	if older := s.since.Commit; older != tonight && older != "" && tonight != "" {
		r.announce("Build", "Commit "+shortCommit(older)+" → "+shortCommit(tonight)+" since "+s.title+".")
	}
}

// commits lists the range and the commands that bisect it.
func (r *report) commits(s *suspectRange, tonight, pkg string) {
	title := "Commits since " + s.title
	older, newer := s.since.Commit, tonight
	all := commitsBetween(older, newer)
	switch {
	case older == "" || newer == "":
		r.paragraph(title, "Unknown: one of the builds has no Git revision.")
	case len(all) > 0:
		list := strings.Join(all[:min(maxCommits, len(all))], "\n")
		if more := len(all) - maxCommits; more > 0 {
			list += fmt.Sprintf("\nand %d older commits", more)
		}
		r.codeBlock(title, list)
		r.announcements = append(r.announcements, announcement{title, "The full report lists " + units.Plural(len(all), "commit") + "."})
	case strings.TrimSuffix(older, ", modified") == strings.TrimSuffix(newer, ", modified"):
		r.paragraph(title, "None.")
	default:
		r.paragraph(title, "Git lists no commits between "+shortCommit(older)+" and "+shortCommit(newer)+".")
	}
	if strings.Contains(older+newer, ", modified") {
		r.announce(title, "A build had uncommitted changes ("+shortCommit(older)+" → "+shortCommit(newer)+"), which may affect the results.")
	}
	if s.settings != "" && len(all) > 1 {
		r.paragraph(title, "To bisect, run this in a clean working tree (on Windows, in Git Bash):")
		r.codeBlock(title, bisection(older, newer, pkg, s, r.job.Tolerance))
	}
}

// bisection returns the commands that find the first bad commit, by comparing each commit's
// results or CPU time with those of the last good one.
func bisection(good, bad, pkg string, s *suspectRange, tolerance regress.Tolerance) string {
	good, _, _ = strings.Cut(good, ",")
	bad, _, _ = strings.Cut(bad, ",")
	flags := "--pairs 1 "
	if s.cpuTime {
		flags = ""
	}
	if tolerance.Default != regress.DefaultTolerance || tolerance.Metrics != nil {
		flags += shell.Join("--tolerance", tolerance.String()) + " "
	}
	for _, m := range tolerance.Named {
		flags += shell.Join("--metric", m.String()) + " "
	}
	suffix := filepath.Ext(executableFile)
	old, new := "/tmp/good"+suffix, "/tmp/new"+suffix
	return "git checkout -q " + good[:min(12, len(good))] + " && go build -o " + old + " " + pkg + " && git checkout -q -\n" +
		"git bisect start " + bad[:min(12, len(bad))] + " " + good[:min(12, len(good))] + "\n" +
		"git bisect run sh -c 'go build -o " + new + " " + pkg + " || exit 125\n" +
		"  " + old + " compare " + flags + old + " " + new + " -- " + strings.ReplaceAll(s.settings, "'", `'\''`) + "\n" +
		"  s=$?; [ $s = 2 ] && s=125; exit $s'\n" +
		"git bisect reset"
}
