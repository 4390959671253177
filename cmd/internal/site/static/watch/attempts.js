// The attempts of a request, which Watch and Experiment show alike.

import {h} from '../lib/dom.js'

/** @param {import('./api.js').Request} request */
export const attemptsTable = request => h('div', {class: 'attempts', tabindex: 0, role: 'group', 'aria-label': 'Attempts'}, h('table', {class: 'table'},
	h('thead', {}, h('tr', {}, ['Attempt', 'Start', 'Events'].map(head => h('th', {scope: 'col'}, head)))),
	h('tbody', {}, request.attempts.map(({number, start, events}) => h('tr', {},
		h('th', {scope: 'row'}, number), h('td', {}, start), h('td', {}, events.map(event => h('p', {}, event))),
	))),
))
