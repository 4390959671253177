package reports

import (
	"regexp"
	"strings"
)

// A result records which settings were given explicitly only in its command line. This file is the one
// place that reads it.

// commandFlag is a flag of a run's command line.
type commandFlag struct{ Name, Value string }

// flagsOf returns the flags of the command that repeats a run, without their quotes.
func flagsOf(r *Result) (flags []commandFlag) {
	for _, f := range strings.Split(r.Command, " --")[1:] {
		at := strings.IndexAny(f+" ", " =")
		flags = append(flags, commandFlag{f[:at], strings.Trim(f[min(at+1, len(f)):], "'")})
	}
	return flags
}

// wasGiven reports whether the run's command gives a value for the setting.
func wasGiven(r *Result, setting string) bool { return strings.Contains(r.Command, " --"+setting+" ") }

// commandFor returns the command that repeats runs that differ only in their seeds.
func commandFor(runs []*Result) string {
	if len(runs) == 1 {
		return runs[0].Command
	}
	return seedFlag.ReplaceAllString(runs[0].Command, "") + " --seed " + seedsOf(runs, ",")
}

var seedFlag = regexp.MustCompile(` --seed \d+`)

// argumentsOf returns a command that repeats runs, without the leading "simulate run".
func argumentsOf(command string) string { return strings.TrimPrefix(command, "simulate run ") }
