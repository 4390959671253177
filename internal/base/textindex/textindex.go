// Package textindex finds the documents that best match a few words of English. It serves the manual's search, and the
// hints for unknown flags, settings and labs.
//
// Words are reduced to terms by the Snowball stemmer. Each field of a document is scored with BM25 (Robertson and
// Zaragoza, "The Probabilistic Relevance Framework: BM25 and Beyond", 2009). All scores are computed when the index is
// built, so that a search only adds them up. The web UI does that with the index's JSON, in static/manual/search.js.
package textindex

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/kljensen/snowball/english"

	"interleave/internal/base/lazyregexp"
)

// Document is something that can be found.
type Document struct {
	Title   string
	Context string // what the document is a part of, or its other names
	Text    string
	Weight  float64 // multiplies its scores; 1 is neutral
}

// fieldWeights are those of Title, Context and Text.
var fieldWeights = [3]float64{2, 0.7, 1}

// Index is an inverted index.
type Index struct {
	Postings map[string][]Posting `json:"postings"` // by term
	Stems    map[string]string    `json:"stems"`    // the term of each word in the documents
	Stop     map[string]bool      `json:"stop"`     // the words in the documents that are too common to search for
}

// Posting has the number of a document, and its score for a term in hundredths.
type Posting [2]int

// New indexes documents, which it numbers from 0.
func New(documents []Document) *Index {
	x := &Index{map[string][]Posting{}, map[string]string{}, map[string]bool{}}
	fields := make([][3][]string, len(documents))
	var meanLength [3]float64
	containing := map[string]float64{}
	for i, d := range documents {
		for f, text := range [3]string{d.Title, d.Context, d.Text} {
			x.learn(text)
			fields[i][f] = x.terms(text)
			meanLength[f] += float64(len(fields[i][f])) / float64(len(documents))
		}
		for term := range counts(slices.Concat(fields[i][:]...)) { // order: each term is counted separately
			containing[term]++
		}
	}
	const k1, b = 1.2, 0.6
	for i, d := range documents {
		scores := map[string]float64{}
		for f, terms := range fields[i] {
			for term, n := range counts(terms) { // order: each term is scored separately
				scores[term] += fieldWeights[f] * n * (k1 + 1) / (n + k1*(1-b+b*float64(len(terms))/meanLength[f]))
			}
		}
		for term, score := range scores { // order: each term has its own list
			rarity := math.Log(1 + (float64(len(documents))-containing[term]+0.5)/(containing[term]+0.5))
			x.Postings[term] = append(x.Postings[term], Posting{i, int(math.Ceil(100 * d.Weight * rarity * score))})
		}
	}
	return x
}

func counts(terms []string) map[string]float64 {
	n := map[string]float64{}
	for _, term := range terms {
		n[term]++
	}
	return n
}

// wordPattern matches a word, and the hyphens that make it a flag.
var wordPattern = lazyregexp.New(`(--)?([\pL\d]+)`)

// learn adds the words of a text to the vocabulary.
func (x *Index) learn(text string) {
	for _, match := range wordPattern().FindAllStringSubmatch(strings.ToLower(text), -1) {
		word := match[2]
		x.Stems[word] = x.stem(word)
		if isStopWord(word) {
			x.Stop[word] = true
		}
	}
}

// isStopWord reports whether a word says nothing about a topic, because it is common in English or in questions.
func isStopWord(word string) bool {
	return english.IsStopWord(word) || slices.Contains([]string{"define", "defined", "definition", "meaning", "means", "need", "want", "get", "use", "work"}, word)
}

func (x *Index) stem(word string) string {
	if term, ok := x.Stems[word]; ok {
		return term
	}
	if word == "txn" || word == "txns" { // The names of settings abbreviate it, and their descriptions do not.
		word = "transaction"
	}
	return english.Stem(word, true)
}

// terms returns the terms of a text. It leaves out stop words, unless they are flags such as --until, or the text has no others.
func (x *Index) terms(text string) []string {
	var all, significant []string
	for _, match := range wordPattern().FindAllStringSubmatch(strings.ToLower(text), -1) {
		isFlag, word := match[1] != "", match[2]
		all = append(all, x.stem(word))
		if isFlag || !isStopWord(word) {
			significant = append(significant, x.stem(word))
		}
	}
	if significant == nil {
		return all
	}
	return significant
}

// similarity is 1 for equal terms, less for those that differ in a short ending, and otherwise 0. The stemmer leaves such
// endings on derived words: it turns starving into starv, and starvation into starvat.
func similarity(a, b string) float64 {
	const shortestStem, longestEnding = 5, 2
	if len(a) > len(b) {
		a, b = b, a
	}
	switch {
	case a == b:
		return 1
	case len(a) >= shortestStem && len(b)-len(a) <= longestEnding && strings.HasPrefix(b, a):
		return 0.9
	default:
		return 0
	}
}

// completed returns the term of the shortest word that starts with a term which no document has, as zipfian does with zipf.
func (x *Index) completed(term string) string {
	const shortest = 3
	if x.Postings[term] != nil || len(term) < shortest {
		return term
	}
	words := slices.DeleteFunc(slices.Sorted(maps.Keys(x.Stems)), func(word string) bool { return !strings.HasPrefix(word, term) })
	if len(words) == 0 {
		return term
	}
	return x.Stems[slices.MinFunc(words, func(a, b string) int { return len(a) - len(b) })]
}

// Hit is a document that matches a query.
type Hit struct {
	Document int
	Score    float64
}

// Search returns the documents that have a term of the query, best first. A document's score is the sum over the terms,
// multiplied by the square root of their number, so that one which has all of them is preferred.
func (x *Index) Search(query string) []Hit {
	sums, matched := map[int]float64{}, map[int]float64{}
	for _, wanted := range slices.Compact(slices.Sorted(slices.Values(x.terms(query)))) {
		wanted = x.completed(wanted)
		best := map[int]float64{}
		for term, postings := range x.Postings { // order: a maximum does not depend on it
			if s := similarity(term, wanted); s > 0 {
				for _, p := range postings {
					best[p[0]] = max(best[p[0]], s*float64(p[1]))
				}
			}
		}
		for document, score := range best { // order: each document has its own sum
			sums[document] += score
			matched[document]++
		}
	}
	var hits []Hit
	for _, document := range slices.Sorted(maps.Keys(sums)) {
		hits = append(hits, Hit{document, sums[document] * math.Sqrt(matched[document])})
	}
	slices.SortStableFunc(hits, func(a, b Hit) int { return cmp.Compare(b.Score, a.Score) })
	return hits
}

// BestLine returns the first of the lines of a text that have the most terms of the query.
func (x *Index) BestLine(text, query string) (best string) {
	most := -1
	for line := range strings.Lines(text) {
		terms := x.terms(line)
		found := slices.DeleteFunc(x.terms(query), func(wanted string) bool {
			return !slices.ContainsFunc(terms, func(term string) bool { return similarity(term, wanted) > 0 })
		})
		if len(found) > most {
			best, most = strings.TrimSpace(line), len(found)
		}
	}
	return best
}
