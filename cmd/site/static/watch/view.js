import {h, render} from '../lib/dom.js'

/**
 * @param {HTMLElement} root
 * @returns {import('../main.js').View}
 */
export function createView(root) {
	return {open: () => render(root, h('main', {}, h('h1', {}, 'This view is under construction')))}
}
