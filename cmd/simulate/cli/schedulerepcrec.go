package cli

import (
	"slices"

	"interleave/internal/course/run/repcrec"
)

// runRepCRec runs a RepCRec test. An ambiguous one is also a valid textbook schedule, and JSON output then has the
// results of both readings.
func (cmd *scheduleCommand) runRepCRec(text string, ambiguous bool) error {
	if flag := cmd.flagNotForRepCRec(); flag != "" {
		return badf("%s: does not apply to a RepCRec test: want only --protocol, --explain and --format", flag)
	}
	file, err := repcrec.Parse(text)
	if err != nil {
		return badf("RepCRec test: %w", err)
	}
	protocols := cmd.protocols.listed()
	switch cmd.protocols.list {
	case "all":
		protocols = repcrec.Protocols()
	case "":
		var why string
		protocols, why = file.Implied()
		cmd.env.note(why + "; --protocol selects 2pl, 2pl-waitdie or ssi")
	}
	results, err := file.Run(protocols, cmd.explain)
	if err != nil {
		return bad(err)
	}
	if slices.ContainsFunc(results, func(r *repcrec.Result) bool { return !r.Serializable }) {
		cmd.env.fail()
	}
	switch {
	case ambiguous && cmd.format == "json":
		cmd.env.note(`"repcrec" has the result under RepCRec's rules and "runs" that of a textbook schedule; --rules selects one`)
		return cmd.runTextbook(text, results)
	case cmd.format == "json":
		return cmd.env.showJSON("schedule", map[string][]*repcrec.Result{"repcrec": results})
	case ambiguous:
		cmd.env.note("read as a RepCRec test; --rules textbook reads it as a schedule without sites or initial values")
	}
	cmd.env.show(repcrec.Report(results, styler))
	return nil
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
