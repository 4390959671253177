// The dialogs of the view.

import {dialog, download, focusMain} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {taskStatus} from '../lib/task.js'
import {allNotation, notationList} from './notation.js'
import {phrase, table} from './table.js'

/** @import {Link} from '../lib/link.js' */
/** @import {Task} from '../lib/task.js' */
/** @import {Comparison, Diagram, Result} from './api.js' */

/**
 * @param {Result} result
 * @param {() => void} onClose
 */
export const detailsDialog = (result, onClose) => dialog('Details', onClose,
	result.details.map(t => [h('h3', {}, t.title), table(t)]),
	h('h3', {}, 'The report of the command'),
	h('pre', {class: 'scroll', tabindex: 0}, result.report),
)

/** @param {() => void} onClose */
export const notationDialog = onClose => dialog('Notation', onClose,
	Object.entries(allNotation).map(([title, forms]) => [h('h3', {}, title), notationList(forms)]),
)

/**
 * @param {Task<Comparison>} task
 * @param {(protocol: string) => Link} linkUnder
 * @param {() => void} onClose
 */
export const comparisonDialog = (task, linkUnder, onClose) => dialog('Comparison of protocols', onClose,
	taskStatus(task, 'Comparing'),
	task.result && h('div', {class: 'scroll'}, h('table', {class: 'table comparison'},
		h('thead', {}, h('tr', {}, ['Protocol', 'Outcome', 'At the end', 'Isolation'].map(head => h('th', {scope: 'col'}, head)))),
		h('tbody', {}, task.result.outcomes.map(outcome => h('tr', {},
			h('th', {scope: 'row'}, h('a', {href: linkUnder(outcome.protocol).href, onclick: () => { onClose(); focusMain() }}, outcome.title)),
			h('td', {}, outcome.headline),
			h('td', {}, outcome.values),
			h('td', {}, phrase(outcome.isolation)),
		))),
	)),
	h('p', {class: 'note'}, task.result?.note),
)

/**
 * @param {Task<Diagram[]>} task
 * @param {() => void} onClose
 */
export const diagramsDialog = (task, onClose) => dialog('Diagrams', onClose,
	taskStatus(task, 'Drawing'),
	task.result?.map(({file, title, svg}) => h('section', {class: 'diagram'},
		h('header', {class: 'row'},
			h('h3', {}, title),
			h('button', {type: 'button', class: 'button push', 'data-file': file, onclick: () => download(file, svg)}, `Save ${file}`),
		),
		h('img', {src: `data:image/svg+xml,${encodeURIComponent(svg)}`, alt: title}),
	)),
)
