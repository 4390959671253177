// Shows a step of an experiment: its heading, its charts and its tables.

import {commandBar, icon, marker, shareButton} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {barChart} from './bars.js'
import {renderBlocks} from './blocks.js'
import {Cursor} from './cursor.js'
import {lineChart} from './lines.js'
import {menu} from './menu.js'

/** @import {Chart, ChartFile, Page, Remark, Section, Step, View} from './api.js' */
/** @import {Child} from '../lib/dom.js' */

const formats = ['svg', 'pdf', 'csv']

/** Results holds what the user has selected in the results. */
export class Results {
	#onChange
	#onDownload
	#onVictim
	#pageIndex = 0
	#cursor

	/** @param {{onChange: () => void, onDownload: (file: string) => void, onVictim: import('./series.js').OnVictim}} handlers */
	constructor({onChange, onDownload, onVictim}) {
		this.#onChange = onChange
		this.#onDownload = onDownload
		this.#onVictim = onVictim
		this.#cursor = new Cursor(onChange)
	}

	/** Prepares for another experiment. */
	reset() {
		this.#pageIndex = 0
		this.#cursor = new Cursor(this.#onChange)
	}

	/** @param {View} view */
	#page(view) { return view.pages[this.#pageIndex] ?? view.pages[0] }

	/**
	 * @param {Step | undefined} step
	 * @param {{stale: boolean, canExport: boolean, status: Child, history: Child}} state
	 */
	render(step, {stale, canExport, status, history}) {
		if (!step) return [h('header', {class: 'head'}, h('div', {}, h('h1', {}, 'Experiment'), status)), h('div', {class: 'actions row'}, history)]
		const {view} = step, page = this.#page(view)
		return [
			h('header', {class: 'head'},
				h('div', {},
					h('h1', {class: stale ? 'muted' : undefined}, page.heading),
					step.done && !stale && h('p', {class: 'method'}, method(step)),
					status,
				),
			),
			h('div', {class: 'actions row'},
				history,
				menu({label: ['Export', icon('down')], class: 'button', disabled: !canExport},
					view.files.map(file => this.#downloadButton(file.name, file.label))),
				shareButton(),
			),
			h('div', dimmable('results', stale),
				renderBlocks([...view.failures, ...page.caveats]),
				view.pages.length > 1 && this.#pageSelector(view),
				page.sweep && h('ul', {class: 'legend narrow'}, page.sweep.series.map(series =>
					h('li', {}, marker(series.style), series.title))),
				this.#charts(page.charts, page, step.done),
				page.blocks.length > 0 && h('div', {class: 'card blocks'}, renderBlocks(page.blocks)),
			),
			h('div', dimmable('sections', stale), commandBar(step.command), page.sections.map(section => this.#section(section, page)), notes(view)),
		]
	}

	/**
	 * @param {Section} section
	 * @param {Page} page
	 */
	#section(section, page) {
		return h('details', {key: section.title, open: section.open},
			h('summary', {}, section.title),
			this.#charts(section.charts, page, true),
			section.blocks.length > 0 && h('div', {class: 'card blocks'}, renderBlocks(section.blocks)),
		)
	}

	/** @param {View} view */
	#pageSelector({pages}) {
		const onchange = (/** @type {{target: HTMLSelectElement}} */ {target}) => {
			this.#pageIndex = target.selectedIndex
			this.#onChange()
		}
		return h('label', {class: 'row pages'},
			h('span', {class: 'muted'}, 'Results for'),
			h('select', {value: pages[this.#pageIndex] ? this.#pageIndex : 0, onchange}, pages.map((page, i) => h('option', {value: i}, page.title))),
			h('small', {}, `${pages.length} choices`),
		)
	}

	/**
	 * @param {Chart[]} charts
	 * @param {Page} page
	 * @param {boolean} done
	 */
	#charts(charts, page, done) {
		return charts.length > 0 && h('div', {class: 'charts'}, charts.map(chart => h('section', {class: 'card chart'},
			h('header', {class: 'row'}, h('h2', {}, chart.title), h('small', {}, chart.unit), this.#saveMenu(chart)),
			h('p', {class: done ? 'conclusion' : 'conclusion pending'}, done ? chart.conclusion : 'The conclusion follows when all runs have finished.'),
			h('div', {}, this.#picture(chart, page), footnotes(chart)),
		)))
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

/** @param {Chart} chart */
function footnotes(chart) {
	const values = [...chart.lines.flat(), ...chart.groups.flatMap(group => group.bars.map(bar => bar.value))]
	const texts = values.some(value => value.worst) ? ['Click a share to see its worst request', ...chart.footnotes] : chart.footnotes
	return texts.length > 0 && h('p', {class: 'note'}, texts.join(' · '))
}

/**
 * Says how the values were measured and checked.
 * @param {Step} step
 */
function method({view, reproduction}) {
	const count = view.notes?.length ?? 0
	const showNotes = () => {
		const summary = document.querySelector('#experiment-notes > summary')
		summary?.parentElement?.setAttribute('open', '')
		summary?.parentElement?.scrollIntoView({block: 'nearest'})
		if (summary instanceof HTMLElement) summary.focus()
	}
	return [
		view.method, ' ', remark(view.checks), remark(reproduction),
		count > 0 && h('button', {type: 'button', class: 'link', onclick: showNotes}, count === 1 ? '1 note' : `${count} notes`),
	]
}

/** @param {Remark} [r] */
const remark = r => r && [r.tone === 'good' ? [h('span', {class: 'good', 'aria-hidden': true}, '✓\u00a0'), r.text] : h('span', {class: r.tone}, r.text), ' ']

/** @param {View} view */
function notes({notes: main = [], more_notes: more = []}) {
	const list = (/** @type {string[]} */ texts) => h('ul', {class: 'notes'}, texts.map(text => h('li', {}, text)))
	return main.length > 0 && h('details', {id: 'experiment-notes'},
		h('summary', {}, 'Notes'),
		h('div', {class: 'card blocks'}, list(main), more.length > 0 && h('details', {}, h('summary', {}, 'Similar notes on other runs'), list(more))),
	)
}
