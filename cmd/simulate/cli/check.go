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

func (a *app) checkCommand() *cobra.Command {
	var level string
	c := &cobra.Command{
		Use:   "check FILE",
		Short: "Check a recorded history against an isolation level",
		Long: `Check a recorded history against the isolation level that its protocol
guarantees, or against --level. Anomalies are reported with their shortest
dependency cycles. Exits with 1 if the check fails.

FILE is written by simulate run --history FILE; - reads standard input.
See docs/result-json.md for the format.`,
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
		RunE: func(_ *cobra.Command, args []string) error { return a.check(args[0], level) },
	}
	choiceVar(c, &level, "level", levelNames(), "check against this isolation `level` instead of the protocol's: "+strings.Join(levelNames(), ", "))
	return c
}

func levelNames() []string {
	var names []string
	for _, l := range history.Levels() {
		names = append(names, l.String())
	}
	return names
}

// open opens a file that is named on the command line, - for standard input.
func (a *app) open(file string) (io.ReadCloser, error) {
	in, err := openInput(file, a.in)
	if err != nil {
		return nil, badf("file: %w", err)
	}
	return in, nil
}

// wholeHistoryBytes is the size in memory up to which a history file is checked as a whole.
var wholeHistoryBytes int64 = history.DefaultWindowBytes

// judgeFile checks a history file. It reads the file again if the online check is undecided.
func (a *app) judgeFile(file, level string) (*history.Result, *history.Header, error) {
	online := &history.Online{}
	for {
		in, err := a.open(file)
		if err != nil {
			return nil, nil, err
		}
		res, h, err := a.judge(in, level, online)
		_ = in.Close() // it was only read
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

func (a *app) check(file, level string) error {
	res, h, err := a.judgeFile(file, level)
	if err != nil {
		return err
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
	a.show(lines.String())
	if res.Promised == history.NoLevel && len(res.Promises) == 0 && len(res.Anomalies) > 0 {
		a.note("the history guarantees no isolation level, so its anomalies are allowed; use --level to require one")
	}
	if !res.OK {
		a.code = exitFailed
	}
	return nil
}

// judge reads a history and checks it. Its errors are the file's or the level's.
func (a *app) judge(in io.Reader, level string, online *history.Online) (*history.Result, *history.Header, error) {
	r, err := history.NewReader(in)
	if err != nil {
		return nil, nil, err
	}
	promised := r.Header.Level
	if level != "" {
		if promised, err = history.ParseLevel(level); err != nil {
			return nil, nil, fmt.Errorf("level: %w", err)
		}
	}
	opt, specErr := database(&r.Header)
	specNeeded := false
	if specErr != nil {
		specErr = fmt.Errorf("%.500s", oneLine(specErr.Error()))
		opt.ShardOf = func(history.Key) history.ShardID { specNeeded = true; return 0 }
		opt.Present = func(history.Key) bool { specNeeded = true; return false }
	}
	opt.OneLevel = level != ""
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
		fmt.Fprint(a.err, note.String())
	}
	return res, &r.Header, nil
}
