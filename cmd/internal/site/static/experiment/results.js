// Shows a step of an experiment: its answer, its charts, and the sections that follow them.

import {commandBar, icon, linkButton, shareButton} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {barChart} from './bars.js'
import {paragraph, renderBlocks, table, withNames} from './blocks.js'
import {Cursor} from './cursor.js'
import {lineChart} from './lines.js'
import {winnerMap} from './map.js'
import {menu} from './menu.js'

/** @import {Chart, ChartFile, MapCell, Page, Step, View} from './api.js' */
/** @import {Child} from '../lib/dom.js' */

const formats = ['svg', 'pdf', 'csv']

/** Results holds what the user has selected in the results. */
export class Results {
	#onChange
	#onDownload
	#onVictim
	#onWhy
	/** @type {number | undefined} */
	#pageIndex
	#cursor
	#metric = ''

	/**
	 * @param {object} handlers
	 * @param {() => void} handlers.onChange
	 * @param {(file: string) => void} handlers.onDownload
	 * @param {import('./series.js').OnVictim} handlers.onVictim
	 * @param {() => void} handlers.onWhy
	 */
	constructor({onChange, onDownload, onVictim, onWhy}) {
		this.#onChange = onChange
		this.#onDownload = onDownload
		this.#onVictim = onVictim
		this.#onWhy = onWhy
		this.#cursor = new Cursor(onChange)
	}

	/** @returns {import('./state.js').Selection} */
	get selection() { return {metric: this.#metric, page: this.#pageIndex, point: this.#cursor.selected} }

	set selection({metric = '', page, point}) {
		this.#metric = metric
		this.#pageIndex = page
		this.#cursor = Object.assign(new Cursor(this.#onChange), {selected: point})
	}

	/**
	 * @param {Step | undefined} step
	 * @param {{stale: boolean, canExport: boolean, status: Child, history: Child}} state
	 */
	render(step, {stale, canExport, status, history}) {
		if (!step) return [h('h1', {}, 'Experiment'), h('div', {class: 'head'}, status), h('div', {class: 'actions row'}, history)]
		const {view} = step, page = view.pages[this.#pageIndex ?? view.focus] ?? view.pages[0]
		const content = (/** @type {Pick<Page, 'charts' | 'blocks'>} */ {charts, blocks}) => [
			this.#charts(charts, page),
			blocks.length > 0 && h('div', {class: 'card blocks'}, renderBlocks(blocks, view)),
		]
		const map = view.maps.length > 0 ? this.#map(view, page) : undefined, mapped = view.answer.Mapped
		const sections = [...page.sections.map(section => ({title: section.title, body: content(section)})), ...notes(view)]
		if (map && !mapped) sections.unshift({title: 'Who wins where', body: [h('div', {class: 'card answer'}, map.picture, h('div', {class: 'beside'}, map.details))]})
		return [
			h('h1', {class: stale ? 'muted' : undefined}, withNames(view.answer.Sentence)),
			...view.answer.Critical.map(text => h('p', {class: stale ? 'muted' : 'bad'}, withNames(text))),
			view.answer.TradeOff && h('p', {class: stale ? 'trade-off muted' : 'trade-off'}, withNames(view.answer.TradeOff)),
			h('div', {class: 'head'}, step.done && !stale && facts(step), status),
			h('div', {class: 'actions row'},
				view.has_lead && !view.why && h('button', {
					type: 'button', class: 'button', id: 'why', disabled: stale || !canExport, onclick: this.#onWhy,
					title: 'Repeat the leader and its rival with one cost at a time removed',
				}, 'Why?'),
				history,
				menu({label: ['Export', icon('down')], class: 'button', disabled: !canExport},
					view.files.map(file => this.#downloadButton(file.name, file.label))),
				shareButton(),
			),
			h('div', dimmable('results', stale),
				renderBlocks(view.failures, view),
				step.done ? answer(view, mapped ? map : undefined) : h('p', {class: 'card pending'}, 'The answer follows when all runs have finished.'),
				view.why && h('section', {class: 'why', 'aria-label': view.why.title},
					h('div', {class: 'card blocks'}, renderBlocks(view.why.blocks, view)), this.#charts(view.why.charts, page)),
				view.pages.length > 1 && this.#pageSelector(view, page),
				content(page),
			),
			h('div', dimmable('sections', stale), withContents(sections), commandBar(step.command + (view.why ? ' --why' : this.#metricFlag(view)))),
		]
	}

	/** @param {View} view has resolved the metric of the link that was opened, which may be spelled in another way */
	#mapIndex({maps, map_focus}) {
		const named = maps.findIndex(map => map.name === this.#metric)
		return named < 0 && this.#metric ? map_focus : Math.max(named, 0)
	}

	/** @param {View} view */
	#metricFlag(view) {
		const index = this.#mapIndex(view)
		return index > 0 ? ` --metric ${view.maps[index].name}` : ''
	}

	/**
	 * The selected cell of the map is the page and the point that the charts show.
	 * @param {View} view
	 * @param {Page} page
	 */
	#map(view, page) {
		const {maps, pages} = view, metric = this.#mapIndex(view)
		const onMetric = (/** @type {number} */ index) => {
			this.#metric = index > 0 ? maps[index].name : ''
			this.#onChange()
		}
		const onCell = (/** @type {MapCell} */ cell) => {
			this.#pageIndex = cell.page
			this.#cursor.selected = cell.point
			this.#onChange()
		}
		const selected = {metric, page: pages.indexOf(page), point: this.#cursor.index(page.sweep)}
		return winnerMap(maps, selected, {onMetric, onCell, saveMenu: this.#saveMenu(maps[metric].chart)})
	}

	/**
	 * @param {View} view
	 * @param {Page} shown
	 */
	#pageSelector({pages}, shown) {
		const onchange = (/** @type {{target: HTMLSelectElement}} */ {target}) => {
			this.#pageIndex = target.selectedIndex
			this.#onChange()
		}
		return h('label', {class: 'row pages'},
			h('span', {class: 'muted'}, 'Charts for'),
			h('select', {value: pages.indexOf(shown), onchange}, pages.map((page, i) => h('option', {value: i}, page.title))),
			h('small', {}, `${pages.length} choices`),
		)
	}

	/**
	 * @param {Chart[]} charts
	 * @param {Page} page
	 */
	#charts(charts, page) {
		const card = (/** @type {Chart} */ chart) => h('section', {class: 'card chart'},
			h('header', {}, this.#saveMenu(chart), h('h2', {class: chart.svg && 'visually-hidden'}, chart.title), h('p', {class: 'note'}, chart.unit)),
			this.#picture(chart, page),
		)
		return charts.length > 0 && [h('div', {class: 'charts'}, charts.map(card)), footnotes(charts)]
	}

	/**
	 * @param {Chart} chart
	 * @param {Page} page
	 */
	#picture(chart, {sweep}) {
		if (chart.svg) return h('div', {class: 'figure', innerHTML: chart.svg})
		return sweep && chart.lines.length > 0 ? lineChart(chart, sweep, this.#cursor, this.#onVictim) : barChart(chart, this.#onVictim)
	}

	/** @param {Chart} chart */
	#saveMenu({title, files}) {
		const row = (/** @type {ChartFile} */ file) => [
			files.length > 1 && h('small', {}, file.label),
			formats.map(format => this.#downloadButton(`${file.name}.${format}`, format.toUpperCase())),
		]
		return files.length > 0 && menu({label: ['Save', h('span', {class: 'visually-hidden'}, ` ${title}`)], class: 'link note'}, files.map(row))
	}

	/**
	 * @param {string} file
	 * @param {string} label
	 */
	#downloadButton(file, label) {
		return h('button', {type: 'button', 'data-file': file, onclick: () => this.#onDownload(file)}, label)
	}
}

/**
 * Returns the attributes of a part of the results, which is dimmed and disabled while it is stale.
 * @param {string} name its class
 * @param {boolean} stale
 */
const dimmable = (name, stale) => ({class: stale ? `${name} stale` : name, inert: stale})

/**
 * Explains the symbols of some charts, each once.
 * @param {Chart[]} charts
 */
function footnotes(charts) {
	const values = charts.flatMap(({lines, groups}) => [...lines.flat(), ...groups.flatMap(group => group.bars.map(bar => bar.value))])
	const texts = new Set(charts.flatMap(chart => chart.footnotes))
	if (values.some(value => value.worst)) texts.add('Click a starved share to see its worst request')
	return texts.size > 0 && h('p', {class: 'note'}, [...texts].join(' · '))
}

/** @param {Step} step */
const facts = ({view, reproduction}) => h('p', {class: 'facts note'},
	view.answer.Facts.join(' · '),
	reproduction && [' · ', h('span', {class: reproduction.tone}, reproduction.text)],
)

/**
 * @param {View} view
 * @param {ReturnType<typeof winnerMap>} [map]
 */
function answer(view, map) {
	const {Tables, Caveats} = view.answer
	const tables = (map?.tables ?? Tables).map(t => t.Rows.length > 0 && table(t, view))
	// With a pixel of width for each character, the caveats are about as high as a table.
	const caveats = Caveats.length > 0 && h('div', {class: 'caveats', style: `flex-basis: ${Caveats.join('').length}px`}, Caveats.map(paragraph))
	// A table goes below a map, because it would be cut off beside it.
	const hasTable = tables.some(Boolean)
	return h('div', {class: 'card answer'},
		map && [map.picture, h('div', {class: 'beside'}, map.details, !hasTable && caveats)],
		hasTable || !map ? [tables, caveats] : undefined)
}

/**
 * Shows sections under a list of their titles. The list has buttons, because the address's fragment holds the settings.
 * @param {{title: string, body: Child}[]} sections
 */
function withContents(sections) {
	const show = (/** @type {number} */ i) => {
		const heading = document.getElementById(`section-${i}`)
		heading?.scrollIntoView()
		heading?.focus()
	}
	return sections.length > 0 && [
		h('nav', {'aria-label': 'Contents'}, h('b', {}, 'Contents'), sections.map(({title}, i) => linkButton(title, () => show(i)))),
		sections.map(({title, body}, i) => [h('h2', {id: `section-${i}`, tabindex: -1}, title), body]),
	]
}

/**
 * Returns the section of the notes, if there are any.
 * @param {View} view
 */
function notes({notes: main = [], more_notes: more = []}) {
	const similar = more.length > 0 && h('details', {}, h('summary', {}, 'Similar notes on other runs'), more.map(paragraph))
	return main.length > 0 ? [{title: `Notes (${main.length})`, body: h('div', {class: 'card blocks'}, main.map(paragraph), similar)}] : []
}
