package schedule

import (
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/names"
)

// An exercise is often pasted with its title and its question:
//
//	Exercise 7.1.3: Is this schedule serializable?
//	r1(x) w2(x) w1(x) c1 c2
//
// Skipping a misspelled operation instead would give a confident answer about another schedule. So a piece of text is
// skipped only if the parser has failed in it, if it reads as prose, and if nothing in it resembles a step or a
// declaration. A note quotes what was skipped.

// maxTitles bounds the pieces of prose around a schedule, each of which costs an attempt to parse it.
const maxTitles = 12

var (
	titleWord = lazyregexp.New(`(?i)^(?:ex(?:ercise|ercice|ample|am)?|problem|question|task|homework|assignment|quiz|part|fig(?:ure)?|` +
		`section|chapter|schedule|history|hw|aufgabe)$`)
	// A label or an underline: (a), b), 7.1.3, Q3, =====
	titleLabel = lazyregexp.New(`^(?:\(?[a-z]\)|\([ivx]+\)|[0-9]+(?:\.[0-9]+)+\.?|(?:Q|HW)[0-9]+[a-z]?|={3,})[.:]?$`)
	// These terms begin with the name of an operation.
	titleTerm = lazyregexp.New(`(?i)^(?:(?:read|write)[ -]skew|read[ -](?:un)?committed)[.:]?$`)
	// A title may end before the end of its line.
	titleEnd    = lazyregexp.New(`^[ \t]*(?:\(?[a-z]\)|[0-9]+(?:\.[0-9]+)+\.?)[ \t]|[:?][*_]*[ \t]|\.[ \t]`)
	titleToken  = lazyregexp.New(`[0-9]+(?:\.[0-9]+)+|[\pL\pN_]+`)
	contraction = lazyregexp.New(`'[a-z]{1,2}\b`)
	// A call, an assignment, or the cells of a table.
	stepSyntax = lazyregexp.New(`\b[A-Za-z][\w₀-₉]*[(\[{]|[A-Za-z]_?[0-9₀-₉]+ +[(\[] *\w *[)\]]|[=|<>←]|\S\t+\S`)
	// Names with numbers that are not operations: T1, S2, H1, CS186, 2PL, 3b
	numberedName = lazyregexp.New(`^(?:[TSHQ]_?[0-9₀-₉]+|[A-Z]{2,}[0-9]{3,}\w*|HW[0-9]+|[A-Z]*2P[LC]|[0-9]+[a-z]{0,2})$`)
	// A transaction, and shortly after it, when it starts or how it ends.
	txnEvent = lazyregexp.New(`\b(?:` + txnName + `|(?i:(?:first|second|third|last) transaction))(?: \w+){0,2} ` +
		`(?i:start(?:s|ed)|beg[ai]ns?|arrive[sd]|precedes|first|last|before|after|earlier|later|newer|abort(?:s|ed)|commit(?:s|ted)|fail(?:s|ed)|crashe[sd]|roll(?:s|ed))\b`)
	comparesAges = lazyregexp.New(`(?i)\b(?:older|younger|oldest|youngest|priorit\w+)\b`)
)

// parseTitled reads a schedule or an exercise, which may have prose before it and a question after it.
func parseTitled(text string) (parseResult, error) {
	source, err := parseUntitled(text)
	if err == nil && source.schedule != nil {
		source.schedule.Title = source.prose
		if err := source.schedule.refuseValueIn(source.prose, text); err != nil {
			return parseResult{}, err
		}
	}
	if err == nil || len(text) > maxExerciseText || !utf8.ValidString(text) {
		return source, err
	}
	refusal, rest := err, text
	pieces := titles(text)
	var skipped []string
	for err != nil {
		// The pieces before the one with the error are skipped too, even if the parser could read them as a header.
		at := err.(*SyntaxError).at
		n := 1 + slices.IndexFunc(pieces, func(p span) bool { return p.from <= at.from && at.from <= p.to })
		if n == 0 {
			break
		}
		for _, p := range pieces[:n] {
			skipped = append(skipped, strings.TrimSpace(text[p.from:p.to]))
			rest = rest[:p.from] + strings.Repeat(" ", p.to-p.from) + rest[p.to:] // offsets stay
		}
		pieces = pieces[n:]
		source, err = parseUntitled(rest)
	}
	if err != nil {
		e := err.(*SyntaxError)
		if log := refuseLog(rest); log != nil {
			e = log
		}
		return parseResult{}, errorAt(text, e.at.from, e.at.to, "%s", e.Msg).as(e.problem)
	}
	title := strings.TrimSpace(strings.Join(skipped, " ") + " " + source.prose)
	if source.exercise != nil {
		source.exercise.Title = title
		source.exercise.Notes = slices.Insert(source.exercise.Notes, 0, titleNote(title))
		return source, nil
	}
	if len(source.schedule.Ops) == 0 {
		return parseResult{}, refusal
	}
	for _, prose := range append(skipped, source.prose) {
		if err := source.schedule.refuseValueIn(prose, text); err != nil {
			return parseResult{}, err
		}
	}
	source.schedule.Title = title
	return source, nil
}

func titleNote(title string) string {
	const longest = 120
	if title == "" {
		return ""
	}
	return "Skipped as a title: " + quoteStart(title, longest) + "."
}

// titles returns the pieces of prose at the start of a text, and a question on its last line.
func titles(text string) []span {
	code := plainText{text: text}.code()
	var pieces []span
	at := 0
	for len(pieces) < maxTitles {
		at = len(code) - len(strings.TrimLeftFunc(code[at:], unicode.IsSpace))
		line, _, _ := strings.Cut(code[at:], "\n")
		width := titleWidth(strings.TrimRightFunc(line, unicode.IsSpace))
		if width == 0 {
			break
		}
		pieces = append(pieces, span{at, at + width})
		at += width
	}
	end := len(strings.TrimRightFunc(code, unicode.IsSpace))
	if last := strings.LastIndexByte(code[:end], '\n') + 1; last > at && strings.HasSuffix(code[:end], "?") && isProse(code[last:end]) {
		pieces = append(pieces, span{last, end})
	}
	return pieces
}

// titleWidth returns the bytes of the title at the start of a line. That is all of it, or else its longest part up to
// a colon or the end of a sentence, or 0.
func titleWidth(line string) int {
	if isProse(line) {
		return len(line)
	}
	for _, m := range slices.Backward(titleEnd().FindAllStringIndex(line[:min(len(line), maxFiller)], maxTitles)) {
		if isProse(line[:m[1]]) {
			return m[1]
		}
	}
	return 0
}

// isProse reports whether a piece of a line is a title or a sentence, and cannot be a misspelled part of a schedule.
func isProse(piece string) bool {
	piece = strings.TrimSpace(strings.ReplaceAll(withoutMarkup(piece).text, "*", ""))
	if titleLabel().MatchString(piece) || titleTerm().MatchString(piece) {
		return true
	}
	tokens := titleToken().FindAllString(contraction().ReplaceAllString(piece, ""), -1)
	if len(tokens) == 0 || stepSyntax().MatchString(piece) || txnPrefix().MatchString(piece) || statesAges(piece, tokens) || statesEvents(piece) {
		return false
	}
	titled := titleWord().MatchString(tokens[0])
	if !titled && (logRecord().MatchString(piece) || header(piece, row{to: len(piece)}) != nil && !strings.ContainsAny(piece, ".:?")) {
		return false
	}
	ordinary, short := 0, 0
	for i, token := range tokens {
		letters := utf8.RuneCountInString(strings.Map(onlyLetters, token))
		switch {
		case letters == 0:
		case strings.ContainsFunc(token, isIdeograph): // these words have no spaces between them
			ordinary += letters / 2
		case letters < utf8.RuneCountInString(token):
			if !numberedName().MatchString(token) {
				return false // as r1x or comit2
			}
		case isKeyword(token):
			isVerb := !strings.HasPrefix(strings.ToLower(token), "trans") && !(titled && i == 0)
			if isVerb && i+1 < len(tokens) && isOperand(tokens[i+1]) {
				return false // as read x, or comit T1
			}
		case letters < 3:
			short++
		default:
			ordinary++
		}
	}
	// One word is a heading only with a capital, and without an operand. Otherwise it may be an operation that the
	// parser does not know, as "fetch x" is.
	operands := short > 0 || slices.ContainsFunc(tokens, ownerPattern().MatchString)
	asks := ordinary > 0 && strings.HasSuffix(piece, "?")
	first, _ := utf8.DecodeRuneInString(tokens[0])
	labelsStamps := len(tokens) == 1 && mentionsStamps().MatchString(piece)
	namesStep := isKeyword(tokens[0]) && !txnLabel().MatchString(tokens[0])
	heading := ordinary == 1 && unicode.IsUpper(first) && !operands && !namesStep && !labelsStamps
	return titled || asks || ordinary >= 2 || heading
}

func isIdeograph(c rune) bool {
	return unicode.In(c, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul)
}

func onlyLetters(c rune) rune {
	if unicode.IsLetter(c) {
		return c
	}
	return -1
}

// isOperand reports whether a word that follows an operation's name would be its item or its transaction.
func isOperand(word string) bool {
	return len(word) == 1 && word != "a" || ownerPattern().MatchString(word)
}

// isKeyword reports whether a word is one of the notation, or a misspelling of one. The article "a" is not.
func isKeyword(word string) bool {
	word = strings.ToLower(word)
	if len(word) < 3 {
		return word == "r" || word == "w"
	}
	keywords := append(slices.Sorted(maps.Keys(words)), "lock", "unlock", "validate", "finish", "init", "hierarchy", "transaction")
	if len(word) > 3 { // a short word is near too many others
		keywords = slices.DeleteFunc(keywords, func(k string) bool { return len(k) < 4 })
		return names.Nearest(word, keywords) != ""
	}
	return slices.Contains(keywords, word)
}

// misspellsStep reports whether the words of a list of items may instead be an operation, as "reed1 x" is.
func (s *Schedule) misspellsStep(list []string) bool {
	verbs := []string{"read", "write", "insert", "delete"}
	return len(list) > 1 && len(list) <= 3 && !s.mentions(Item(list[0])) && names.Nearest(stem(list[0]), verbs) != ""
}

// statesAges reports whether prose gives the timestamps of transactions or their order, which must not be lost.
func statesAges(prose string, tokens []string) bool {
	numbers := 0
	for _, token := range tokens {
		if isDigit(token[len(token)-1]) {
			numbers++
		}
	}
	return comparesAges().MatchString(prose) || numbers >= 2 && (aboutAge().MatchString(prose) || slices.Contains(tokens, "TS"))
}

// statesEvents reports whether prose says, and does not ask, when a transaction starts or how it ends.
func statesEvents(prose string) bool {
	for sentence := range strings.SplitSeq(prose, ". ") {
		if txnEvent().MatchString(sentence) && !asksSomething().MatchString(sentence) {
			return true
		}
	}
	return false
}

var asksSomething = lazyregexp.New(`(?i)\?|\b(?:whether|why|show that)\b`)

// refuseValueIn refuses prose from text that has a number shortly after the name of an item, as "Assume that x is 100"
// has. Skipping it would lose the value.
func (s *Schedule) refuseValueIn(prose, text string) error {
	const reach = 4 // words
	tokens := titleToken().FindAllString(prose, -1)
	for i, token := range tokens {
		following := tokens[i+1 : min(len(tokens), i+1+reach)]
		number := slices.IndexFunc(following, func(t string) bool { return digits(t) == len(t) })
		if number >= 0 && s.mentions(Item(token)) {
			at := max(0, strings.Index(text, prose)) // the words of a header have lost their separators
			return errorAt(text, at, min(len(text), at+len(prose)),
				"this may be an initial value: write %s=%s, or put # in front of a remark", token, following[number])
		}
	}
	return nil
}
