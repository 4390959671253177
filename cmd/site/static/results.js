// @ts-check
// Shows the result of an experiment: its charts, text and downloads. The simulator draws the charts.

import {byID, create, unbroken} from './dom.js'
import {noteItems} from './notes.js'
import {words} from './words.js'

/** @import {Block, Chart, Point, View} from './experiment.js' */

const text = words.experiment

/** How far from a marker a click may be, in pixels. */
const reach = 24

/**
 * @typedef {object} Actions
 * @property {(point: Point) => void} select shows the timeline of a point
 * @property {(file: string) => void} download
 * @property {() => void} changeChart is called when the user chooses another metric
 */

export class Results {
	#actions
	#metrics = byID('metrics', HTMLFormElement)
	#charts = byID('charts', HTMLElement)
	/** @type {View | undefined} */
	#view
	#complete = false
	#isSweep = false
	#selected = -1 // the run of the selected point

	/** @param {Actions} actions */
	constructor(actions) {
		this.#actions = actions
		this.#metrics.append(...Object.entries(text.charts).map(([value, label]) =>
			create('label', {}, create('input', {type: 'radio', name: 'chart', value}), ' ' + label)))
		this.chart = ''
		this.#metrics.onchange = () => {
			this.#drawCharts()
			actions.changeChart()
		}
	}

	get #radios() { return /** @type {RadioNodeList} */ (this.#metrics.elements.namedItem('chart')) }

	/** The kind of chart that a sweep shows. */
	get chart() { return this.#radios.value }

	set chart(kind) { this.#radios.value = kind in text.charts ? kind : 'throughput' }

	/**
	 * Removes the last result, to make room for a new one.
	 * @param {boolean} isSweep
	 * @param {string} command
	 */
	reset(isSweep, command) {
		this.#isSweep = isSweep
		this.#selected = -1
		this.#metrics.hidden = !isSweep
		byID('download-status', HTMLElement).textContent = ''
		byID('result', HTMLElement).dataset.kind = isSweep ? 'sweep' : 'search'
		byID('result-command', HTMLElement).replaceChildren(...unbroken(command))
		this.show({charts: [], summary: [], details: [], files: null}, false)
	}

	/**
	 * @param {View} view
	 * @param {boolean} complete is false while runs are missing
	 */
	show(view, complete) {
		this.#view = view
		this.#complete = complete
		this.#drawCharts()
		byID('summary', HTMLElement).replaceChildren(...view.summary.map(block))
		byID('result-notes', HTMLElement).replaceChildren(...noteItems(view))
		byID('result-details', HTMLElement).replaceChildren(...view.details.map(block))
		byID('result-more', HTMLElement).hidden = view.details.length === 0
		byID('files', HTMLElement).replaceChildren(...(view.files ?? []).map(file => this.#downloadButton(file, text.files[file] ?? file)))
	}

	#drawCharts() {
		const charts = (this.#view?.charts ?? []).filter(c => !this.#isSweep || c.kind === this.chart)
		// A redraw must not take the keyboard focus away from a point.
		const focused = this.#charts.contains(document.activeElement) && document.activeElement?.getAttribute('data-run')
		this.#charts.replaceChildren(...charts.map(c => this.#figure(c)))
		if (this.#complete && charts.length === 0) this.#charts.append(create('p', {}, text.noChart))
		const again = focused && this.#charts.querySelector(`[data-run="${focused}"]`)
		if (again instanceof SVGElement) again.focus({preventScroll: true})
	}

	/** @param {Chart} chart */
	#figure(chart) {
		const picture = create('div', {innerHTML: chart.svg})
		const figure = create('figure', {}, picture)
		if (chart.caption) figure.prepend(create('figcaption', {}, chart.caption))
		if (chart.points) {
			this.#makeSelectable(picture, chart.points)
			figure.append(create('p', {className: 'faint'}, text.selectHint))
		}
		if (this.#complete) {
			const buttons = ['svg', 'pdf', 'csv'].map(format => this.#downloadButton(`${chart.file}.${format}`, format.toUpperCase()))
			figure.append(create('p', {className: 'buttons'}, text.downloadChart, ...buttons),
				create('details', {}, create('summary', {}, text.values), block(chart.table)))
		}
		return figure
	}

	/**
	 * @param {string} file
	 * @param {string} label
	 */
	#downloadButton(file, label) {
		return create('button', {type: 'button', value: file, title: file, onclick: () => this.#actions.download(file)}, label)
	}

	/**
	 * Turns the markers or bars of a chart into buttons. The chart is one tab stop, and the arrow keys move within it.
	 * @param {HTMLElement} picture
	 * @param {Point[]} points
	 */
	#makeSelectable(picture, points) {
		/** @type {Map<SVGElement, Point>} */
		const markers = new Map()
		for (const series of new Set(points.map(p => p.series))) {
			const group = picture.querySelector('.' + series.replaceAll(' ', '.'))
			const shapes = group?.querySelector('.line') ? group.querySelectorAll(':scope > g') : [group]
			points.filter(p => p.series === series).forEach((point, i) => {
				const shape = shapes[i]
				if (shape instanceof SVGElement) markers.set(shape, point)
			})
		}
		const shapes = [...markers.keys()]
		const mark = () => {
			const current = shapes.find(shape => markers.get(shape)?.run === this.#selected)
			for (const shape of shapes) {
				shape.setAttribute('aria-pressed', String(shape === current))
				shape.tabIndex = shape === (current ?? shapes[0]) ? 0 : -1
			}
		}
		const select = (/** @type {SVGElement} */ shape) => {
			const point = /** @type {Point} */ (markers.get(shape))
			this.#selected = point.run
			mark()
			shape.focus({preventScroll: true})
			this.#actions.select(point)
		}

		picture.firstElementChild?.setAttribute('role', 'group') // An image would hide its buttons from screen readers.
		for (const [shape, point] of markers) {
			shape.setAttribute('role', 'button')
			shape.dataset.run = String(point.run)
			shape.onkeydown = event => {
				const step = {ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1}[event.key]
				if (step) shapes.at((shapes.indexOf(shape) + step) % shapes.length)?.focus()
				else if (event.key === 'Enter' || event.key === ' ') select(shape)
				else return
				event.preventDefault()
			}
		}
		mark()
		picture.onclick = ({clientX: x, clientY: y}) => {
			const distances = shapes.map(shape => {
				const box = shape.getBoundingClientRect()
				return Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom))
			})
			const nearest = Math.min(...distances)
			if (nearest > reach) return
			// Where markers overlap, each click selects the next one.
			const candidates = shapes.filter((_, i) => distances[i] === nearest)
			select(candidates[(candidates.findIndex(shape => markers.get(shape)?.run === this.#selected) + 1) % candidates.length])
		}
	}
}

/**
 * @param {Block} block
 * @returns {HTMLElement}
 */
function block({kind, text: content = '', rows = []}) {
	switch (kind) {
	case 'heading':
		return create('h3', {}, content)
	case 'command':
		return create('p', {}, create('code', {}, ...unbroken(content)))
	case 'table':
		return create('div', {className: 'scroll', tabIndex: 0}, create('table', {}, ...rows.map((cells, i) =>
			create('tr', {}, ...cells.map(cell => i === 0 ? create('th', {scope: 'col'}, cell) : create('td', {colSpan: cells.length === 1 ? rows[0].length : 1}, cell))))))
	default: // The simulator puts the names of protocols in backquotes.
		return create('p', {className: kind}, ...content.split('`').map((part, i) => i % 2 ? create('b', {}, part) : part))
	}
}
