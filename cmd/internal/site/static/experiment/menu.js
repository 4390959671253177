// A button that reveals a list of actions.

import {h} from '../lib/dom.js'

/** @import {Child} from '../lib/dom.js' */

/**
 * The menu closes after an action, on Escape, and when the user turns to something else.
 * @param {{label: Child, class: string, disabled?: boolean}} button
 * @param {Child} items
 */
export function menu({label, class: className, disabled = false}, items) {
	if (disabled) return h('button', {type: 'button', class: className, disabled}, label)
	const close = (/** @type {{currentTarget: HTMLElement}} */ {currentTarget}) => {
		const details = currentTarget.closest('details')
		details?.removeAttribute('open')
		details?.querySelector('summary')?.focus()
	}
	const onkeydown = (/** @type {KeyboardEvent & {currentTarget: HTMLElement}} */ event) => {
		if (event.key === 'Escape') close(event)
	}
	return h('details', {class: 'menu', onkeydown}, h('summary', {class: className}, label), h('div', {onclick: close}, items))
}

for (const type of ['pointerdown', 'focusin']) {
	document.addEventListener(type, ({target}) => {
		for (const open of document.querySelectorAll('.menu[open]')) {
			if (target instanceof Node && !open.contains(target)) open.removeAttribute('open')
		}
	})
}
