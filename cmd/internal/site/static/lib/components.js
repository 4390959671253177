// Small parts that several views share.

import {currentLink} from './address.js'
import {h, render} from './dom.js'

/** @import {Child} from './dom.js' */

const iconPaths = {
	play: 'M3 1.5l9 5.5-9 5.5z',
	pause: 'M3 2h3v10H3zM8 2h3v10H8z',
	back: 'M1 2h2v10H1zM13 2v10L5 7z',
	step: 'M11 2h2v10h-2zM1 2v10l8-5z',
	down: 'M2.5 4L7 8.5 11.5 4l1 1L7 10.5 1.5 5z',
	close: 'M3 2l4 4 4-4 1 1-4 4 4 4-1 1-4-4-4 4-1-1 4-4-4-4z',
}

/** @param {keyof typeof iconPaths} name */
export const icon = name => h('svg', {class: 'icon', viewBox: '0 0 14 14', 'aria-hidden': true}, h('path', {d: iconPaths[name]}))

/**
 * Turns the paths of the manual's pages in a text into links.
 * @param {string} text
 * @returns {Child[]}
 */
export const withManualLinks = text => text.split(/\bdocs\/([a-z]+\/[a-z-]+)\.md\b/)
	.map((part, i) => i % 2 ? h('a', {href: `manual/${part}.html`}, 'the manual') : part)

/**
 * The marker of a protocol or of another series, in its colour.
 * @param {import('./api.js').Style} style
 */
export const marker = style => h('svg', {class: `marker ${style.colour}`, viewBox: '-5 -5 10 10', 'aria-hidden': true}, h('path', {d: style.marker}))

/**
 * Returns a message of the simulator as a sentence of its own.
 * @param {string} text
 */
export const sentence = text => text.replace(/^[a-z]+ /, word => word[0].toUpperCase() + word.slice(1)).replace(/[\p{L}\d”")]$/u, '$&.')

/** @type {number | undefined} */
let toastTimer

/**
 * Shows a short confirmation for a few seconds.
 * @param {string} text
 */
export function toast(text) {
	const element = document.getElementById('toast')
	element?.replaceChildren(text)
	clearTimeout(toastTimer)
	toastTimer = setTimeout(() => element?.replaceChildren(), 3000)
}

/**
 * Says that something of the user's has been discarded, and offers to restore it until the user declines.
 * @param {string} text
 * @param {() => void} restore
 */
export function offerUndo(text, restore) {
	const notice = Object.assign(document.createElement('p'), {className: 'row'})
	const dismiss = () => {
		notice.remove()
		focusMain()
	}
	render(notice, text,
		linkButton('Undo', () => { restore(); dismiss() }),
		h('button', {type: 'button', class: 'link', 'aria-label': 'Dismiss', onclick: dismiss}, icon('close')),
	)
	document.getElementById('undo')?.append(notice)
	notice.querySelector('button')?.focus()
}

/**
 * Copies a text to the clipboard. A page that is served without HTTPS has no access to it, so the text is shown instead.
 * @param {string} what such as "Link"
 * @param {string} text
 */
export async function copy(what, text) {
	try {
		await navigator.clipboard.writeText(text)
		toast(`${what} copied.`)
	} catch {
		prompt(`Copy this ${what.toLowerCase()}:`, text)
	}
}

/**
 * A button that looks like a link.
 * @param {string} text
 * @param {() => void} onclick
 * @param {string} [label] for screen readers, if the text is not enough
 */
export const linkButton = (text, onclick, label) => h('button', {type: 'button', class: 'link', 'aria-label': label, onclick}, text)

/**
 * A button that starts or stops work. Its opposite takes its place, and must not act on the rest of a double click.
 * @param {string} text
 * @param {() => void} action
 */
export const workButton = (text, action) =>
	h('button', {type: 'button', class: 'link', onclick: (/** @type {MouseEvent} */ event) => event.detail < 2 && action()}, text)

/**
 * Copies the address of a link.
 * @param {import('./link.js').Link} link
 */
export const copyLink = link => copy('Link', new URL(link.href, location.href).href)

/**
 * A button that copies the page's address.
 * @param {'button' | 'link'} appearance
 */
export const shareButton = (appearance = 'button') => h('button', {type: 'button', class: appearance, onclick: () => copyLink(currentLink())}, 'Share link')

/**
 * The command that repeats what a view shows. Lines break only between words, and so never within a flag.
 * @param {string} command
 */
export const commandBar = command => h('div', {class: 'command'},
	h('span', {class: 'muted'}, 'Command'),
	h('code', {}, command.split(' ').map((word, i) => [i > 0 && ' ', h('span', {}, word)])),
	h('button', {type: 'button', class: 'link', 'aria-label': 'Copy the command', onclick: () => copy('Command', command)}, 'Copy'),
)

/**
 * Saves a file.
 * @param {string} name
 * @param {BlobPart} content
 */
export function download(name, content) {
	const href = URL.createObjectURL(new Blob([content]))
	Object.assign(document.createElement('a'), {href, download: name}).click()
	setTimeout(() => URL.revokeObjectURL(href), 60_000)
}

/**
 * A modal dialog, which is open for as long as it is rendered. onClose must stop rendering it.
 * @param {string} title
 * @param {() => void} onClose
 * @param {Child[]} content
 */
export function dialog(title, onClose, ...content) {
	// The element is not yet in the document when ref is called.
	const ref = (/** @type {HTMLDialogElement} */ element) => queueMicrotask(() => element.isConnected && element.showModal())
	return h('dialog', {key: title, 'aria-label': title, ref, onclose: onClose},
		h('header', {class: 'row'},
			h('h2', {}, title),
			h('form', {method: 'dialog', class: 'push'}, h('button', {class: 'button', 'aria-label': 'Close'}, icon('close'))),
		),
		content,
	)
}

/** Moves the focus to the view's main part. */
export function focusMain() {
	const main = document.querySelector('main')
	if (main) Object.assign(main, {tabIndex: -1}).focus({preventScroll: true})
}

/**
 * The layout of a view with a side panel. The panel comes first, as on a wide screen, after a link that skips it.
 * @param {Child} main
 * @param {Child} panel
 */
export const split = (main, panel) => h('div', {class: 'split'},
	h('button', {type: 'button', class: 'button skip', onclick: focusMain}, 'Skip the side panel'), panel, main)

/**
 * A link to the side panel, which follows the results on a narrow screen.
 * @param {string} label
 */
export function panelShortcut(label) {
	const onclick = () => {
		const panel = document.querySelector('.panel')
		panel?.scrollIntoView()
		const control = panel?.querySelector('textarea, input, select, button, a')
		if (control instanceof HTMLElement) control.focus({preventScroll: true})
	}
	return h('button', {type: 'button', class: 'link shortcut', onclick}, `${label} ↓`)
}
