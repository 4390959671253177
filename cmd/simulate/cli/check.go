package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/txnproto/history"
)

// checkCommand implements simulate check.
type checkCommand struct {
	env   *environment
	level string // overrides the isolation level in the history's header
}

func newCheckCommand(env *environment) *cobra.Command {
	cmd := &checkCommand{env: env}
	c := &cobra.Command{
		Use:   "check FILE",
		Short: "Check a recorded history against an isolation level",
		Long: `Check a recorded history against the isolation level that its protocol
guarantees, or against --level. A history that names no level must be
serializable. Anomalies are reported with their shortest dependency cycles.
Exits with 1 if the check fails.

FILE is written by simulate run --history FILE; - reads standard input.
See docs/reference/output.md for the format.`,
		Example: "  simulate run --protocol 2pl --distribution uniform --history h.jsonl\n  simulate check h.jsonl --level strict-serializable",
		Args: func(_ *cobra.Command, args []string) error {
			switch {
			case len(args) != 1:
				return badf("file: %d given: want one history file, or - for standard input", len(args))
			case args[0] == "":
				return badf("file: %q is not allowed: want a history file, or - for standard input", args[0])
			}
			return nil
		},
		RunE: cmd.run,
	}
	choiceVar(c, &cmd.level, "level", levelNames(), "check against this isolation `level` instead of the protocol's: "+strings.Join(levelNames(), ", "))
	return c
}

func levelNames() []string {
	var names []string
	for _, l := range history.Levels() {
		names = append(names, l.String())
	}
	return names
}

func (cmd *checkCommand) run(_ *cobra.Command, args []string) error {
	res, h, err := cmd.checkFile(args[0])
	if err != nil {
		return err
	}
	if res.OK && res.Transactions == 0 {
		return badf("%s: no transaction commits: want a history with at least one commit", args[0])
	}
	var text layout.Styled
	if h.Protocol != "" {
		fmt.Fprintf(&text, "protocol %.200s, seed %d\n", input.Printable(h.Protocol), h.Seed)
	}
	if err := res.WriteReport(&text, h.Level); err != nil {
		return err
	}
	var lines layout.Text
	lines.Lines("", text.String())
	cmd.env.show(lines.String())
	if res.Promised == history.NoLevel && len(res.Promises) == 0 && len(res.Anomalies) > 0 {
		cmd.env.note("the history guarantees no isolation level, so its anomalies are allowed; use --level to require one")
	}
	if !res.OK {
		cmd.env.fail()
	}
	return nil
}

// wholeHistoryBytes is the maximum in-memory size of a history that is checked all at once. A larger history is
// checked online, in windows of transactions.
var wholeHistoryBytes int64 = history.DefaultWindowBytes

// checkFile checks a history file. It reads the file again if the online check is undecided.
func (cmd *checkCommand) checkFile(file string) (*history.Result, *history.Header, error) {
	online := &history.Online{}
	for {
		in, err := openInput(file, cmd.env.in)
		if err != nil {
			return nil, nil, badf("file: %w", err)
		}
		res, h, err := cmd.checkHistory(in, online)
		_ = in.Close() // Nothing was written.
		switch {
		case errors.Is(err, history.ErrNoHeader):
			return nil, nil, badf("%s: %w: want a history written by simulate run --history FILE", file, err)
		case err != nil:
			return nil, nil, badf("%s: %w", file, err)
		case !online.Retry(res):
			return res, h, nil
		}
		if info, err := os.Stat(file); file != "-" && err == nil && info.Mode().IsRegular() {
			continue
		}
		if !res.OK {
			return res, h, nil
		}
		return nil, nil, badf("%s: %s; the history must be read again: want a regular file, not a pipe", file, res.Note)
	}
}

// checkHistory reads a history and checks it. An error means that the file or the level is invalid.
func (cmd *checkCommand) checkHistory(in io.Reader, online *history.Online) (*history.Result, *history.Header, error) {
	r, err := history.NewReader(in)
	if err != nil {
		return nil, nil, err
	}
	promised := r.Header.Level
	if cmd.level != "" {
		if promised, err = history.ParseLevel(cmd.level); err != nil {
			return nil, nil, fmt.Errorf("level: %w", err)
		}
	}
	opt, specErr := layoutOptions(&r.Header)
	specNeeded := false
	if specErr != nil {
		specErr = fmt.Errorf("%.500s", oneLine(specErr.Error()))
		opt.ShardOf = func(history.Key) history.ShardID { specNeeded = true; return 0 }
		opt.Present = func(history.Key) bool { specNeeded = true; return false }
	}
	opt.OneLevel = cmd.level != ""
	opt.Promised, opt.RealTime = promised, promised == history.StrictSerializable
	opt.WindowBytes, opt.Online = wholeHistoryBytes, online
	rec := history.NewRecorder(opt)
	if err := r.ReadAll(rec); err != nil {
		return nil, nil, err
	}
	res := rec.Check()
	if specNeeded {
		return nil, nil, fmt.Errorf("history file: header: scans cannot be checked without the spec: %w", specErr)
	}
	if specErr != nil && !res.Undecided {
		var note layout.Text
		note.Wrap("simulate: note: ", "invalid spec in the header ignored (this check does not need it): "+specErr.Error())
		fmt.Fprint(cmd.env.err, note.String())
	}
	return res, &r.Header, nil
}
