package cli

import (
	"github.com/spf13/cobra"

	"interleave/sim/spec"
)

// schemaCommand implements simulate schema.
type schemaCommand struct{ env *environment }

func newSchemaCommand(env *environment) *cobra.Command {
	cmd := &schemaCommand{env: env}
	return &cobra.Command{
		Use: "schema", Args: noArgs,
		Short: "Print the JSON Schema of a spec file",
		RunE:  cmd.run,
	}
}

func (cmd *schemaCommand) run(*cobra.Command, []string) error {
	return cmd.env.printJSONText(spec.Schema())
}
