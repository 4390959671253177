package cli

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/course/labs"
	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/sim/spec"
)

// guessArguments interprets the words of a line for the command c. If none is misplaced, the candidate is the line itself.
func guessArguments(c *cobra.Command, line commandLine) guess {
	switch c.Name() {
	case "lab":
		return guessLab(c, line)
	case "list", "help":
		return guessTopic(line)
	default:
		return guessWords(c, line)
	}
}

// guessLab interprets the arguments of lab as a misspelt name or a topic.
func guessLab(c *cobra.Command, line commandLine) (g guess) {
	if slices.ContainsFunc(line.words, exists) || c.ValidateArgs(line.words) == nil {
		return only(line)
	}
	topic := strings.Join(line.words, " ")
	g.problem = fmt.Sprintf("lab %q: not found; simulate lab lists all labs", topic)
	found := labsAbout(topic)
	if name := input.Identifier(topic, labs.Names()); slices.Contains(labs.Names(), name) {
		found = []string{name}
	} else if name := names.Nearest(topic, labs.Names()); found == nil && name != "" {
		found = []string{name}
	} else if topic == "list" || topic == "all" {
		return guess{problem: g.problem, lines: []commandLine{line.as("lab")}}
	}
	for _, name := range found {
		g.lines = append(g.lines, line.as("lab", name))
	}
	return g
}

// guessTopic interprets the arguments of list and help as something to be described.
func guessTopic(line commandLine) (g guess) {
	switch topic := strings.Join(line.words, " "); {
	case topic == "":
		return only(line)
	case commandLine{}.as("list", line.words...).valid():
		return only(line.as("list", line.words...))
	case line.command == "list" && (topic == "labs" || topic == "lab"):
		return only(commandLine{command: "lab"})
	case line.command == "list" && (topic == "studies" || topic == "study"):
		return only(commandLine{}.as("list", "experiments"))
	case len(line.words) == 1:
		for _, m := range likelyMeanings(topic) {
			if m.command == "lab" {
				g.lines = append(g.lines, commandLine{}.as("lab", m.word))
			} else if m.listing != "" {
				g.lines = append(g.lines, commandLine{}.as("list", m.listing, m.flag.value))
			}
		}
	}
	return g
}

// guessWords interprets arguments that the command does not take, such as the names of protocols.
func guessWords(c *cobra.Command, line commandLine) (g guess) {
	if whole := strings.Join(line.words, " "); !c.HasParent() && isSchedule(whole) {
		line.words = []string{whole}
	}
	kept, misplaced := sortWords(c, line.words)
	line.words = kept
	if misplaced == nil && c.HasParent() {
		return only(line)
	}
	if misplaced == nil || slices.ContainsFunc(misplaced, func(w string) bool { return isBool(w) || strings.HasPrefix(w, "-") }) {
		return g
	}
	var others []meaning
	for _, w := range misplaced[1:] {
		meanings := likelyMeanings(w)
		if meanings == nil {
			return g
		}
		others = append(others, meanings[0])
	}
	for _, m := range likelyMeanings(misplaced[0]) {
		if l, ok := placed(c, line, append([]meaning{m}, others...)); ok {
			g.lines = append(g.lines, l)
		}
	}
	switch word, exact := misplaced[0], meaningsOf(misplaced[0], false); {
	case kindAt(word) != nil: // wrongKindError describes it.
	case exact != nil && c.HasParent():
		g.problem = fmt.Sprintf("argument: %q is %s, not an argument of %s", word, exact[0].what, commandName(c))
	case exact != nil:
		g.problem = fmt.Sprintf("command: %q is %s, not a command", word, exact[0].what)
	case !c.HasParent():
		g.problem = fmt.Sprintf("command: %q is unknown", word)
		for _, name := range labsAbout(word) {
			if len(misplaced) == 1 && strings.Contains(name, strings.TrimSuffix(word, "s")) {
				g.lines = append(g.lines, line.as("lab", name))
			}
		}
	}
	return g
}

// sortWords separates the words that can be meant as arguments of c from the others. It drops conjunctions, and joins the
// name of a setting with the next word.
func sortWords(c *cobra.Command, words []string) (kept, misplaced []string) {
	for i := 0; i < len(words); i++ {
		switch w := words[i]; {
		case slices.Contains([]string{"vs", "vs.", "versus", "and", "with", "on"}, strings.ToLower(w)) && !exists(w):
		case mayBeArgument(c, w):
			kept = append(kept, w)
		case isSettingName(w) && i+1 < len(words):
			misplaced, i = append(misplaced, w+"="+words[i+1]), i+1
		default:
			misplaced = append(misplaced, w)
		}
	}
	return kept, misplaced
}

// mayBeArgument reports whether a word can be meant as an argument of c. A command that reads files or a schedule lets any
// word pass its Args function, and examines it only when it runs.
func mayBeArgument(c *cobra.Command, word string) bool {
	switch {
	case c.Name() == "schedule":
		return strings.ContainsAny(word, "([ ") // A schedule with a syntax error is still meant as one.
	case fileInputs[c.Name()].kinds != nil:
		return word == "-" || exists(word)
	default:
		return c.ValidateArgs([]string{word}) == nil
	}
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// placed returns the line with each meaning in its place. It stays with the command c if that has the flags, and
// otherwise becomes a run.
func placed(c *cobra.Command, line commandLine, meanings []meaning) (_ commandLine, ok bool) {
	var flags []flagArg
	var words []string
	command := ""
	for _, m := range meanings {
		if m.command != "" && m.command != cmp.Or(command, m.command) {
			return line, false
		}
		command = cmp.Or(m.command, command)
		if m.word != "" {
			words = append(words, m.word)
		}
		if m.flag.name != "" {
			flags = append(flags, m.flag)
		}
	}
	foreign := func(f flagArg) bool {
		return c.Flags().Lookup(f.name) == nil || f.name == "spec" && spec.Experiment(f.value) != nil && c.Name() != "nightly"
	}
	switch {
	case command != "":
		line = line.as(command, slices.Concat(line.words, words)...)
	case !c.HasParent(), slices.ContainsFunc(flags, foreign):
		if line.words != nil {
			return line, false
		}
		line.command = "run"
	}
	return joinLists(line, flags), true
}

// joinLists adds flags to the line. The values of a flag that takes a list of names become one list.
func joinLists(line commandLine, flags []flagArg) commandLine {
	line.flags = slices.Clone(line.flags)
	for _, f := range flags {
		at := slices.IndexFunc(line.flags, func(other flagArg) bool { return other.name == f.name })
		takesNames := func(field spec.Field) bool {
			return field.Name == f.name && field.Many && field.Kind == spec.KindChoice
		}
		if at >= 0 && slices.ContainsFunc(settingFields, takesNames) {
			line.flags[at].value += "," + f.value
		} else {
			line.flags = append(line.flags, f)
		}
	}
	return line
}
