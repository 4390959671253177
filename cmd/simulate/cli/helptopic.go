package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"interleave"
	"interleave/internal/manual"
)

// printTopic answers help for words that are not a command. It prints the passage of the manual that matches them best,
// and where to read on.
func printTopic(env *environment, c *cobra.Command, words []string) error {
	const sections = 4
	topic := strings.Join(words, " ")
	m, err := manual.Render(interleave.Source())
	if err != nil {
		return err
	}
	search := m.NewSearch()
	found := search.Find(topic, sections)
	if found == nil {
		return badf("help: %q is neither a command nor in the manual: see simulate help", topic)
	}
	fmt.Fprintln(env.out, found[0].Heading)
	describe(env.out, "%s", "  ", search.BestLine(found[0].Text, topic))
	fmt.Fprintln(env.out, "\nIn the manual, which simulate serve opens:")
	for _, entry := range found {
		describe(env.out, "%s", "  ", fmt.Sprintf("%s > %s > %s", entry.Part, entry.Page, entry.Heading))
	}
	typed := splitCommandLine(c, env.args)
	if commands := listCommands(env, typed, guessTopic(typed).lines); commands != "" {
		fmt.Fprintln(env.out, "\nSee also:"+commands)
	}
	return nil
}
