package cli

import (
	"slices"
	"strings"

	"interleave/cmd/internal/repcrec"
)

// runRepCRec runs text if it is a RepCRec test, and reports whether that completes the command.
//
// Some RepCRec tests are also valid textbook schedules. For such a test, done is false if a flag applies only to
// textbook schedules, or if the format is JSON, and the caller then runs the text as a textbook schedule. With
// JSON, the caller also adds the returned results to its output.
func (cmd *scheduleCommand) runRepCRec(text string) (results []*repcrec.Result, done bool, err error) {
	kind := cmd.repCRecKind(text)
	protocols := strings.Split(strings.ReplaceAll(cmd.protocols.list, " ", ""), ",")
	flag := cmd.flagNotForRepCRec()
	otherProtocol := cmd.protocols.isSet() && slices.ContainsFunc(protocols, func(p string) bool { return !slices.Contains(repcrec.Protocols(), p) })
	switch {
	case kind == repcrec.Other:
		return nil, false, nil
	case kind == repcrec.Similar, kind == repcrec.Ambiguous && (flag != "" || otherProtocol):
		cmd.env.note("read as a textbook schedule; for RepCRec's sites and initial values, use --rules repcrec with --protocol 2pl or ssi")
		return nil, false, nil
	case flag != "":
		return nil, false, badf("%s: does not apply to a RepCRec test: want only --protocol, --explain and --format", flag)
	}
	file, err := repcrec.Parse(text)
	if err != nil {
		return nil, false, badf("RepCRec test: %w", err)
	}
	switch cmd.protocols.list {
	case "all":
		protocols = repcrec.Protocols()
	case "":
		var why string
		protocols, why = file.Implied()
		cmd.env.note(why + "; --protocol selects 2pl, 2pl-waitdie or ssi")
	}
	if results, err = file.Run(protocols, cmd.explain); err != nil {
		return nil, false, bad(err)
	}
	if slices.ContainsFunc(results, func(r *repcrec.Result) bool { return !r.Serializable }) {
		cmd.env.fail()
	}
	switch {
	case kind == repcrec.Ambiguous && cmd.format == "json":
		cmd.env.note(`"repcrec" has the result under RepCRec's rules and "runs" that of a textbook schedule; --rules selects one`)
		return results, false, nil
	case cmd.format == "json":
		return nil, true, cmd.env.showJSON("schedule", map[string][]*repcrec.Result{"repcrec": results})
	case kind == repcrec.Ambiguous:
		cmd.env.note("read as a RepCRec test; --rules textbook reads it as a schedule without sites or initial values")
	}
	cmd.env.show(repcrec.Report(results, styler))
	return nil, true, nil
}

// repCRecKind classifies text according to --rules.
func (cmd *scheduleCommand) repCRecKind(text string) repcrec.Kind {
	switch cmd.rules {
	case "repcrec":
		return repcrec.Certain
	case "textbook":
		return repcrec.Other
	}
	return repcrec.Detect(text)
}

// flagNotForRepCRec returns the name of a given flag that RepCRec tests do not support, or "".
func (cmd *scheduleCommand) flagNotForRepCRec() string {
	return firstUsed(append([]flagUse{
		{"classify", cmd.classify},
		{"param", len(cmd.protocols.params) > 0},
		{"retry", cmd.retry},
		{"all-orders", cmd.allOrders},
		{"start-time", cmd.startTime != ""},
	}, cmd.diagrams.uses()...))
}
