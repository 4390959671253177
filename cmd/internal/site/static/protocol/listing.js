// The code, with line numbers, colours, and the lines of the current call. The editor lays a transparent textarea over it.

import {h} from '../lib/dom.js'

/** @import {Child} from '../lib/dom.js' */
/** @import {Call} from './api.js' */

const keywords = 'and as assert break case class const continue def del elif else except final finally for from if import in is lambda '
	+ 'new not or override pass raise return static struct switch try using void while with yield None True False null true false'

/** Its groups are a comment, a string and a keyword. */
const tokens = (/** @type {string} */ comment) => new RegExp(
	`(${comment})|("""[^]*?"""|'''[^]*?'''|"(?:\\\\.|[^"\\n])*"|'(?:\\\\.|[^'\\n])*')|\\b(${keywords.replaceAll(' ', '|')})\\b`, 'g')
const pythonTokens = tokens('#.*'), otherTokens = tokens('//.*|/\\*[^]*?\\*/')

/** A longer text has no colours, which would slow down typing. */
const maxColouredLength = 50_000

/** @type {{text: string, lines: Child[][]} | undefined} */
let latest

/**
 * Returns the content of each line.
 * @param {string} name
 * @param {string} text
 */
function linesOf(name, text) {
	if (latest?.text === text) return latest.lines
	/** @type {Child[][]} */
	const lines = [[]]
	const add = (/** @type {string} */ part, kind = '') => part.split('\n').forEach((piece, i) => {
		if (i > 0) lines.push([])
		lines[lines.length - 1].push(kind ? h('span', {class: kind}, piece) : piece)
	})
	let end = 0
	for (const match of text.length > maxColouredLength ? [] : text.matchAll(name.endsWith('.py') ? pythonTokens : otherTokens)) {
		add(text.slice(end, match.index))
		add(match[0], match[1] ? 'comment' : match[2] ? 'string' : 'keyword')
		end = match.index + match[0].length
	}
	add(text.slice(end))
	latest = {text, lines}
	return lines
}

/**
 * @param {import('./api.js').Listing} code
 * @param {Call | undefined} call
 * @param {Child} [textarea]
 */
export function listing({name, text}, call, textarea) {
	const executed = new Set(call?.executed)
	const classOf = (/** @type {number} */ line) => line === call?.line ? 'answered' : executed.has(line) && 'executed'
	return h('div', {class: 'listing', ...!textarea && {tabindex: 0, role: 'group', 'aria-label': `The code of ${name}`}},
		h('div', {},
			h('div', {class: 'lines', 'aria-hidden': Boolean(textarea)}, linesOf(name, text).map((line, i) => h('div', {class: classOf(i + 1)}, line))),
			textarea,
		),
	)
}

/**
 * Scrolls the code, but not the page, to the line of the current call. It leaves alone the place where the user is typing.
 * @param {HTMLElement} root
 */
export function revealLine(root) {
	const frame = root.querySelector('.listing'), line = root.querySelector('.answered') ?? [...root.querySelectorAll('.executed')].at(-1)
	if (!frame || !line || frame.querySelector('textarea:focus')) return
	const outer = frame.getBoundingClientRect(), {top, bottom} = line.getBoundingClientRect()
	if (top < outer.top || bottom > outer.bottom) frame.scrollBy({top: top - outer.top - outer.height * 2 / 3})
}
