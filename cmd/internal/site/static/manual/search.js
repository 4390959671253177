// Finds and ranks the sections of the manual that contain all words of a query.

/** @typedef {{part: string, page: string, heading: string, url: string, text: string}} Section an entry of search.json */

const excerptLength = 220

/**
 * Returns a pattern for each word of a query. A word matches from the start of a word, so "run" finds "runs" but not "prune".
 * @param {string} query
 */
export const patternsOf = query => query.split(/\s+/)
	.map(word => word.replace(/^[-"'`(]+|[?,."'`)]+$/g, ''))
	.filter(word => word)
	.map(word => new RegExp(`(?<![\\p{L}\\d])${word.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&')}`, 'giu'))

/**
 * @param {string} text
 * @param {RegExp} pattern
 */
const count = (text, pattern) => text.match(pattern)?.length ?? 0

/**
 * Returns the line of a text that has the most words of the query. A line that starts with one, as a definition does,
 * is preferred.
 * @param {string} text
 * @param {RegExp[]} patterns
 */
function bestLine(text, patterns) {
	const lines = text.split('\n').map(line => {
		const positions = patterns.map(p => line.search(p)).filter(position => position >= 0)
		const first = positions.length ? Math.min(...positions) : 0
		return {line, first, score: positions.length + (positions.length && first <= '--'.length ? 0.5 : 0)}
	})
	return lines.reduce((best, line) => line.score > best.score ? line : best)
}

/**
 * Returns the matching sections, best first. Words count most in a heading, and then together in one line.
 * @param {Section[]} sections
 * @param {RegExp[]} patterns
 */
export function search(sections, patterns) {
	return sections
		.filter(s => patterns.every(p => [s.heading, s.page, s.text].some(text => count(text, p))))
		.map(section => {
			const {line, first, score} = bestLine(section.text, patterns)
			const points = patterns.map(p => 6 * Math.sign(count(section.heading, p)) + 2 * Math.sign(count(section.page, p)) + Math.log2(1 + count(section.text, p)) / 2)
			const isRelease = section.url.startsWith('manual/changelog')
			return {section, excerpt: excerpt(line, first), score: points.reduce((a, b) => a + b, 4 * score) / (isRelease ? 2 : 1)}
		})
		.sort((a, b) => b.score - a.score)
}

/**
 * Returns whole words of a line around a position.
 * @param {string} line
 * @param {number} position
 */
function excerpt(line, position) {
	const start = position < excerptLength / 2 ? 0 : line.lastIndexOf(' ', position - excerptLength / 4) + 1
	const end = line.indexOf(' ', start + excerptLength)
	return (start ? '… ' : '') + (end < 0 ? line.slice(start) : `${line.slice(start, end)} …`)
}
