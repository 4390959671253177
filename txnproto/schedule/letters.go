package schedule

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/txnproto/schedule/notation"
)

// withNumbers returns the text with numbers for the letters that name transactions: T1 for T, and r_1(x) for r_T(x).
// Like markup, this is a matter of spelling, which every layout and declaration would otherwise have to know.
func (t plainText) withNumbers(letters *notation.Letters) plainText {
	type respelling struct {
		span
		text string
	}
	var all []respelling
	add := func(mentions []notation.Mention, keepWidth bool) {
		for _, m := range mentions {
			r := respelling{span{m.To - 1, m.To}, strconv.Itoa(m.Txn)}
			if m.Bare {
				r.text = "T" + r.text
			}
			if end := t.spareSpace(m); m.Bare && keepWidth && end > 0 {
				r.to, r.text = end, r.text+t.text[m.To:end-1]
			}
			all = append(all, r)
		}
	}
	add(letters.Heads, true)
	// All rows must shift by the same amount.
	add(letters.Rows, !slices.ContainsFunc(letters.Rows, func(m notation.Mention) bool { return t.spareSpace(m) == 0 }))
	add(letters.Others, false)
	slices.SortStableFunc(all, func(a, b respelling) int { return cmp.Compare(a.from, b.from) })

	out, at := plainText{typeset: t.typeset}, 0
	var text strings.Builder
	for _, r := range all {
		if r.from < at {
			continue // a letter can be found twice
		}
		text.WriteString(t.text[at:r.from] + r.text)
		out.origin = append(out.origin, t.origin[at:r.from]...)
		out.origin = append(out.origin, slices.Repeat(t.origin[r.from:r.from+1], len(r.text))...)
		at = r.to
	}
	out.text, out.origin = text.String()+t.text[at:], append(out.origin, t.origin[at:]...)
	return out
}

// spareSpace returns the end of the first of two spaces after a name and its colon, or 0.
func (t plainText) spareSpace(m notation.Mention) int {
	end := m.To
	if strings.HasPrefix(t.text[end:], ":") {
		end++
	}
	if strings.HasPrefix(t.text[end:], "  ") {
		return end + 1
	}
	return 0
}
