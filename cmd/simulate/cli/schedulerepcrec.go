package cli

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"interleave/cmd/internal/repcrec"
)

// repCRec runs text if it is a RepCRec test, and reports whether that completes the command.
//
// A test that is also a textbook schedule keeps the flags and JSON fields of one. It is left to the
// caller if a flag applies only to schedules, and for JSON, to which the caller adds the results.
func (a *app) repCRec(f *scheduleFlags, text string) (results []*repcrec.Result, done bool, err error) {
	kind := f.repCRecKind(text)
	protocols := strings.Split(strings.ReplaceAll(f.protocols, " ", ""), ",")
	flag := f.flagNotForRepCRec()
	otherProtocol := f.protocols != "" && slices.ContainsFunc(protocols, func(p string) bool { return !slices.Contains(repcrec.Protocols(), p) })
	switch {
	case kind == repcrec.Other:
		return nil, false, nil
	case kind == repcrec.Similar, kind == repcrec.Ambiguous && (flag != "" || otherProtocol):
		a.note("read as a textbook schedule; for RepCRec's sites and initial values, use --rules repcrec with --protocol 2pl or ssi")
		return nil, false, nil
	case flag != "":
		return nil, false, badf("%s: does not apply to a RepCRec test: want only --protocol, --explain and --format", flag)
	}
	file, err := repcrec.Parse(text)
	if err != nil {
		return nil, false, badf("RepCRec test: %w", err)
	}
	switch f.protocols {
	case "all":
		protocols = repcrec.Protocols()
	case "":
		var why string
		protocols, why = file.Implied()
		a.note(why + "; --protocol selects 2pl, 2pl-waitdie or ssi")
	}
	if results, err = file.Run(protocols, f.explain); err != nil {
		return nil, false, bad(err)
	}
	if slices.ContainsFunc(results, func(r *repcrec.Result) bool { return !r.Serializable }) {
		a.code = exitFailed
	}
	switch {
	case kind == repcrec.Ambiguous && f.format == "json":
		a.note(`"repcrec" has the result under RepCRec's rules and "runs" that of a textbook schedule; --rules selects one`)
		return results, false, nil
	case f.format == "json":
		out, err := json.MarshalIndent(map[string][]*repcrec.Result{"repcrec": results}, "", "  ")
		if err == nil {
			_, err = fmt.Fprintf(a.out, "%s\n", out)
		}
		return nil, true, err
	case kind == repcrec.Ambiguous:
		a.note("read as a RepCRec test; --rules textbook reads it as a schedule without sites or initial values")
	}
	a.show(repcrec.Report(results, styler))
	return nil, true, nil
}

func (f *scheduleFlags) repCRecKind(text string) repcrec.Kind {
	switch f.rules {
	case "repcrec":
		return repcrec.Certain
	case "textbook":
		return repcrec.Other
	}
	return repcrec.Detect(text)
}

// flagNotForRepCRec returns the name of a given flag that RepCRec tests do not support, or "".
func (f *scheduleFlags) flagNotForRepCRec() string {
	for _, x := range []struct {
		flag  string
		given bool
	}{
		{"classify", f.classify},
		{"param", len(f.param) > 0},
		{"retry", f.retry},
		{"all-orders", f.allOrders},
		{"start-time", f.startTime != ""},
		{"svg", f.dir != ""},
	} {
		if x.given {
			return x.flag
		}
	}
	for _, p := range f.files() {
		if p.file != "" {
			return p.flag
		}
	}
	return ""
}
