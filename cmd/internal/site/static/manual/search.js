// Searches the manual. Package textindex has stemmed its words and scored its entries, and explains the method.

/** @typedef {{part: string, page: string, heading: string, url: string, text: string}} Section a section, or one of its definitions */
/**
 * @typedef {object} Index the content of search.json
 * @property {Section[]} entries
 * @property {Record<string, [entry: number, score: number][]>} postings
 * @property {Record<string, string>} stems
 * @property {Record<string, boolean>} stop
 */

const excerptLength = 220

/**
 * Returns a pattern for each word of a text. It matches the words that start with it, so "run" finds "runs" but not "prune".
 * @param {string} text
 */
export const patternsOf = text => (text.match(/[\p{L}\d]+/gu) ?? []).map(word => new RegExp(`(?<![\\p{L}\\d])${word}\\p{L}*`, 'giu'))

/**
 * Returns the term of a word. One that the manual lacks is completed, since the user may be typing it, or loses its ending.
 * @param {Index} index
 * @param {string} word
 */
function termOf({stems, postings}, word) {
	if (Object.hasOwn(stems, word)) return stems[word]
	const shortest = 3, longestEnding = 5
	const [completed] = Object.keys(stems).filter(known => known.startsWith(word)).sort((a, b) => a.length - b.length)
	if (completed && word.length >= shortest) return stems[completed]
	for (let length = word.length - 1; length > shortest && length >= word.length - longestEnding; length--) {
		if (Object.hasOwn(postings, word.slice(0, length))) return word.slice(0, length)
	}
	return word
}

/**
 * @param {Index} index
 * @param {string} query
 */
function termsOf(index, query) {
	const all = [...query.toLowerCase().matchAll(/(--)?([\p{L}\d]+)/gu)]
	const significant = all.filter(([, hyphens, word]) => hyphens || !Object.hasOwn(index.stop, word))
	return [...new Set((significant.length ? significant : all).map(([, , word]) => termOf(index, word)))]
}

/**
 * @param {string} a
 * @param {string} b
 */
function similarity(a, b) {
	if (a === b) return 1
	const [short, long] = a.length < b.length ? [a, b] : [b, a]
	return short.length >= 5 && long.length - short.length <= 2 && long.startsWith(short) ? 0.9 : 0
}

/**
 * Returns the matching sections, best first, and the starts of the words that have matched.
 * @param {Index} index
 * @param {string} query
 */
export function search(index, query) {
	const hits = index.entries.map(section => ({section, sum: 0, matched: 0})), starts = new Set()
	for (const wanted of termsOf(index, query)) {
		/** @type {Map<number, number>} */
		const best = new Map()
		for (const [term, postings] of Object.entries(index.postings)) {
			const factor = similarity(term, wanted)
			if (!factor) continue
			starts.add(term.replace(/(?<=...)i$/, '')) // The stem of retry is retri.
			for (const [entry, score] of postings) best.set(entry, Math.max(best.get(entry) ?? 0, factor * score))
		}
		for (const [entry, score] of best) {
			hits[entry].sum += score
			hits[entry].matched++
		}
	}
	const ranked = hits.filter(hit => hit.matched).sort((a, b) => b.sum * Math.sqrt(b.matched) - a.sum * Math.sqrt(a.matched))
	const words = [...starts].join(' '), patterns = patternsOf(words)
	const found = [...Map.groupBy(ranked, hit => hit.section.url).values()].map(([{section}]) => ({section, excerpt: excerpt(section.text, patterns)}))
	return {found, words}
}

/**
 * Returns whole words around the first match, in the first of the lines that have the most matching words.
 * @param {string} text
 * @param {RegExp[]} patterns
 */
function excerpt(text, patterns) {
	const {line, positions} = text.split('\n')
		.map(each => ({line: each, positions: patterns.map(p => each.search(p)).filter(position => position >= 0)}))
		.reduce((best, other) => new Set(other.positions).size > new Set(best.positions).size ? other : best)
	const position = positions.length ? Math.min(...positions) : 0
	const start = position < excerptLength / 2 ? 0 : line.lastIndexOf(' ', position - excerptLength / 4) + 1
	const end = line.indexOf(' ', start + excerptLength)
	return (start ? '… ' : '') + (end < 0 ? line.slice(start) : `${line.slice(start, end)} …`)
}
