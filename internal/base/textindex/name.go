package textindex

import (
	"slices"
	"strings"
)

// SearchName is like Search, for the name of a flag or a setting. A name that no document has may contract a phrase, as rf
// does replication factor and runtime does run time. Failing that, it may join two words that are found apart.
func SearchName(documents []Document, name string) []Hit {
	const shortestWord = 3
	x, name := New(documents), strings.ToLower(name)
	if hits := x.Search(name); hits != nil {
		return hits
	}
	var joined string
	isWord := func(word string) bool { return x.Stems[word] != "" && !x.Stop[word] }
	for i := shortestWord; i <= len(name)-shortestWord; i++ {
		if isWord(name[:i]) && isWord(name[i:]) {
			joined = name[:i] + " " + name[i:]
		}
	}
	contracts := func(text string) bool {
		text = strings.ToLower(text)
		return joined != "" && strings.Contains(text, joined) || isAcronymIn(text, name)
	}
	var found bool
	documents = slices.Clone(documents)
	for i := range documents {
		d := &documents[i]
		_, aside, _ := strings.Cut(d.Text, "(")
		aside, _, _ = strings.Cut(aside, ")")
		// A phrase that stands alone in parentheses is another name, whereas any other may match by chance.
		if len(strings.Fields(aside)) == len(name) && contracts(aside) {
			d.Title += " " + name
		}
		for _, field := range []*string{&d.Context, &d.Text} {
			if contracts(*field) {
				*field, found = *field+" "+name, true
			}
		}
	}
	if found {
		return New(documents).Search(name)
	}
	return x.Search(joined)
}

// isAcronymIn reports whether name has the initials of a phrase of the text. Punctuation and stop words end a phrase.
func isAcronymIn(text, name string) bool {
	const fewestWords, mostWords = 2, 4
	var initials []byte
	for word := range strings.FieldsSeq(text) {
		bare := strings.Trim(word, "(),;:.")
		if bare == "" || isStopWord(bare) {
			initials = append(initials, ' ')
			continue
		}
		if !strings.HasPrefix(word, bare) {
			initials = append(initials, ' ')
		}
		initials = append(initials, bare[0])
		if !strings.HasSuffix(word, bare) {
			initials = append(initials, ' ')
		}
	}
	return fewestWords <= len(name) && len(name) <= mostWords && strings.Contains(string(initials), name)
}
