// Draws a precedence graph or a waits-for graph, with its nodes on an ellipse.

import {h} from '../lib/dom.js'

/** @import {Edge, Graph} from './api.js' */
/** @typedef {{x: number, y: number}} Point */

const width = 260
const radius = 20
/** More labels than this would overlap. The edges of such a graph are listed instead. */
const maxLabels = 6

/** @param {Graph} graph */
export function graph({nodes, edges}) {
	const {height, scale, points} = layOut(nodes.length)
	const isLabelled = edges.length <= maxLabels
	const description = edges.map(edge => edge.description).join('. ') || 'No edges'
	return [
		h('svg', {class: 'graph', viewBox: `0 0 ${width * scale} ${height * scale}`, style: `max-height: ${height * 1.1}px`, role: 'img', 'aria-label': description},
			edges.map(edge => arrow(edge, points, isLabelled)),
			nodes.map((node, i) => h('g', {key: node.name, transform: `translate(${points[i].x} ${points[i].y})`},
				h('circle', {class: node.victim && 'victim', r: radius}),
				h('text', {class: 'node', y: 5, ...node.name.length > 4 && {textLength: 2 * radius - 6, lengthAdjust: 'spacingAndGlyphs'}}, node.name),
				node.victim && h('text', {y: radius + 15}, 'victim'),
			)),
		),
		!isLabelled && h('details', {class: 'note'},
			h('summary', {}, `${edges.length} edges`),
			h('ul', {}, edges.map(edge => h('li', {class: edge.tone}, edge.description))),
		),
	]
}

/**
 * Places the nodes clockwise. A graph of many nodes is drawn at a smaller scale.
 * @param {number} count
 */
function layOut(count) {
	const height = count <= 2 ? 104 : count <= 4 ? 170 : 230, scale = Math.max(1, count / 8)
	const first = count <= 2 ? Math.PI : -Math.PI / 2 - Math.PI / count
	const [rx, ry] = [width, height].map(size => count === 1 ? 0 : size * scale / 2 - radius - 18)
	const points = Array.from({length: count}, (_, i) => {
		const angle = first + 2 * Math.PI * i / count
		return {x: width * scale / 2 + rx * Math.cos(angle), y: height * scale / 2 + ry * Math.sin(angle)}
	})
	return {height, scale, points}
}

/**
 * Returns the point at a distance from one point in the direction of another, after turning by an angle.
 * @type {(from: Point, to: Point, distance: number, turn?: number) => Point}
 */
function towards(from, to, distance, turn = 0) {
	const angle = Math.atan2(to.y - from.y, to.x - from.x) + turn
	return {x: from.x + distance * Math.cos(angle), y: from.y + distance * Math.sin(angle)}
}

/**
 * Returns the point of a quadratic Bézier curve at a parameter from 0 to 1.
 * @type {(start: Point, control: Point, end: Point, t: number) => Point}
 */
function onCurve(start, control, end, t) {
	const at = (/** @type {'x' | 'y'} */ axis) => (1 - t) ** 2 * start[axis] + 2 * t * (1 - t) * control[axis] + t ** 2 * end[axis]
	return {x: at('x'), y: at('y')}
}

/**
 * An edge bends to its left, so that it stays apart from the opposite edge.
 * @param {Edge} edge
 * @param {Point[]} points
 * @param {boolean} isLabelled
 */
function arrow(edge, points, isLabelled) {
	const from = points[edge.from], to = points[edge.to], middle = {x: (from.x + to.x) / 2, y: (from.y + to.y) / 2}
	const bend = points.length === 2 ? 46 : 20
	const control = towards(middle, to, bend, -Math.PI / 2)
	const start = towards(from, control, radius + 2), end = towards(to, control, radius + 3)
	const barbs = [0.5, -0.5].map(turn => towards(end, control, 9, turn))
	// Beside its edge, a label could seem to belong to a third node's. It keeps off the middle, where edges cross.
	const label = points.length === 2 ? towards(middle, to, bend * 0.6 + 13, -Math.PI / 2) : onCurve(start, control, end, 0.35)
	const xy = (/** @type {Point} */ p) => `${p.x.toFixed(1)} ${p.y.toFixed(1)}`
	return h('g', {key: `${edge.from} ${edge.to}`, class: `edge ${edge.tone}`},
		h('title', {}, edge.description),
		h('path', {d: `M${xy(start)}Q${xy(control)} ${xy(end)}M${xy(barbs[0])}L${xy(end)}L${xy(barbs[1])}`}),
		isLabelled && h('text', {x: label.x, y: label.y + 4}, edge.label),
	)
}
