package cli

import "testing"

func TestCommandsDecideWhichArgumentsAreValid(t *testing.T) {
	writeFirstFiles(t)
	wantGuesses(t, "show protocol 2pl", "list protocol 2pl")
	wantGuesses(t, "show protocol xyzzy")
	wantGuesses(t, "labs Write_Skew", "lab Write_Skew")
	wantGuesses(t, "labs stored")
	wantGuesses(t, "lab Write_Skew --xyzzy") // The name is not the cause.
	wantGuesses(t, "joni head:7000", "join head:7000")
	wantGuesses(t, "joni head")
	wantGuesses(t, "completoin xyzzy")
	wantGuesses(t, "hlep") // The error names help, and list is no candidate.
	wantGuesses(t, "chart pinned.yaml", "run --figures figures --spec pinned.yaml")
	wantGuesses(t, "compare stored vs stored", "compare stored stored")
}
