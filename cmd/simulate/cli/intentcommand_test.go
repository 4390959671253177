package cli

import (
	"strings"
	"testing"
)

func TestVerbsStandForValidCommands(t *testing.T) {
	root := newRootCommand(&environment{})
	for _, v := range verbs {
		for _, text := range v.lines {
			c, args, err := root.Find(strings.Fields(text))
			if c.InitDefaultHelpFlag(); err != nil || c == root || c.ParseFlags(args) != nil {
				t.Errorf("%s: not a command with its flags", text)
			}
		}
	}
}
