package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/reports/result"
	"interleave/sim/spec/quantity"
)

// guessList interprets a list that the shell has split at the spaces after its commas.
func guessList(_ *cobra.Command, line commandLine) (g guess) {
	for i, f := range line.flags {
		if strings.HasSuffix(f.value, ",") && line.words != nil {
			g.lines = append(g.lines, line.withValue(i, f.value+" "+strings.Join(line.words, " ")).as(line.command))
		}
	}
	return g
}

// guessMetric interprets the first unknown metric as a topic or a misspelling.
func guessMetric(c *cobra.Command, line commandLine) (g guess) {
	for i, f := range line.flags {
		for _, name := range metricsIn(c, f) {
			if isMetric(name) {
				continue
			}
			for _, meant := range result.KnownMetrics().Meant(name) {
				g.lines = append(g.lines, line.withValue(i, strings.Replace(f.value, name, meant, 1)))
			}
			g.problem = fmt.Sprintf("%s: %q is not a metric; simulate list metrics lists them", f.name, name)
			return g
		}
	}
	return g
}

// guessCommas interprets numbers with commas as a list that shares a unit, or as one number.
func guessCommas(c *cobra.Command, line commandLine) (g guess) {
	for i, f := range line.flags {
		switch values, hasPrefix := quantity.Distribute(f.value); {
		case values == nil || !isSettingName(f.name) || metricsIn(c, f) != nil:
		case hasPrefix: // A comma would not separate values such as fault plans.
			g.lines = append(g.lines, line.withRepeated(i, values))
		default:
			g.lines = append(g.lines, line.withValue(i, strings.Join(values, ",")))
		}
		for _, value := range quantity.Repairs(f.value) {
			g.lines = append(g.lines, line.withValue(i, value))
		}
	}
	if g.lines != nil && line.valid() { // The error has another cause.
		return guess{}
	}
	return g
}

// noteOtherReadings prints the commands in which the commas of an accepted list of numbers are part of one number.
func noteOtherReadings(env *environment, c *cobra.Command, ambiguities []quantity.Ambiguity) {
	if ambiguities == nil {
		return
	}
	typed := splitCommandLine(c, env.args)
	lines := []commandLine{typed}
	for i, f := range typed.flags {
		at := slices.IndexFunc(ambiguities, func(a quantity.Ambiguity) bool { return f.value == a.Text || strings.HasSuffix(f.value, "="+a.Text) })
		if at < 0 {
			continue
		}
		var next []commandLine
		for _, l := range lines {
			for _, other := range ambiguities[at].Others {
				next = append(next, l.withValue(i, strings.TrimSuffix(f.value, ambiguities[at].Text)+other))
			}
		}
		lines = next[:min(len(next), 4)]
	}
	if commands := listCommands(env, typed, lines); commands != "" {
		env.notef("if the comma is part of a number, use:%s", commands)
	}
}
