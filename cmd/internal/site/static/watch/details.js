// What follows the cards: further actions, the notes on the runs, and how to reproduce them.

import {commandBar, sentence} from '../lib/components.js'
import {h} from '../lib/dom.js'

/** @import {Anchor, NoteList, Summary} from './api.js' */

/**
 * @param {Summary | undefined} summary is undefined until the runs have finished
 * @param {Anchor} chart
 * @param {{id: string, label: string, onclick: () => void, disabled?: boolean}[]} actions
 * @param {string} reset the target of Reset
 */
export const details = (summary, chart, actions, reset) => h('section', {class: 'details', 'aria-label': 'Settings and notes'},
	chart.link && h('a', {class: 'button narrow', href: `#${chart.link}`}, `${chart.text} →`),
	h('div', {class: 'row actions'},
		actions.map(({label, ...props}) => h('button', {type: 'button', class: 'button', ...props}, label)),
		h('a', {href: reset}, 'Reset'),
		h('small', {class: 'push provenance'}, summary?.provenance),
	),
	summary && [notes(summary.notes), commandBar(summary.command)],
)

/** @param {NoteList} list */
function notes({notes: main = [], more_notes: more = []}) {
	const items = (/** @type {string[]} */ texts) => texts.map(text => h('li', {}, sentence(text)))
	const label = `${main.length > 0 ? 'More notes' : 'Notes'} (${more.length})`
	return main.length + more.length > 0 && h('ul', {class: 'notes', 'aria-label': 'Notes on the runs'},
		items(main),
		more.length > 0 && h('li', {}, h('details', {}, h('summary', {}, label), h('ul', {}, items(more)))),
	)
}
