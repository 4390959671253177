// The entry point. It selects a view by the address, and loads that view when it is first needed.

import {checkpoint, currentLink, record} from './lib/address.js'
import {catalog} from './lib/catalog.js'
import {h, render} from './lib/dom.js'
import {followEdits} from './lib/edits.js'
import {cannotLoad, inTime} from './lib/fetch.js'
import {Link} from './lib/link.js'
import {sharedModule} from './lib/module.js'
import {loadStart} from './lib/start.js'
import {setTarget, tabs} from './lib/tabs.js'
import {loadingStatus} from './lib/task.js'

/**
 * The view.js of each view's folder exports createView(root, start, router), which returns a View. The view draws into
 * root, which is in the document only while the view is shown. A hidden view keeps its state and continues its work.
 * @typedef {object} View
 * @property {(link: Link) => void} open shows a link that the user has opened, rather than one that the view has set
 * @property {(visible: boolean) => void} [setVisible]
 */

/**
 * Router lets a view change its link. A view has one state, which open reads from a link. Whenever it draws that state, it
 * passes the state's link to replace, so the address always restores the screen.
 * @typedef {object} Router
 * @property {(link: Link) => void} replace records the view's state in the address
 * @property {() => void} checkpoint makes the next change a new entry of the history, so that Back undoes it
 * @property {(link: Link) => void} redirect opens a link of another view in place of the current one
 */

/** @type {Record<string, () => Promise<{createView: (root: HTMLElement, start: any, router: Router) => View}>>} */
const modules = {
	watch: () => import('./watch/view.js'),
	cluster: () => import('./cluster/view.js'),
	experiment: () => import('./experiment/view.js'),
	schedule: () => import('./schedule/view.js'),
	protocol: () => import('./protocol/view.js'),
	labs: () => import('./labs/view.js'),
}

/** @type {Map<string, Promise<{view: View, root: HTMLElement}>>} */
const loaded = new Map()
/** @type {Map<string, string>} the link that each view shows */
const links = new Map()
/** @type {View | undefined} */
let visibleView

const container = /** @type {HTMLElement} */ (document.getElementById('view'))

/**
 * Returns the name of a link's view. The links of runs have no field view, because the command line reads them too.
 * @param {Link} link
 */
const viewOf = link => link.get('view') || (link.get('command') ? 'experiment' : 'watch')

async function route() {
	const link = currentLink(), name = viewOf(link), tab = name in modules ? tabs.get(name) : undefined
	for (const other of tabs.values()) other.ariaCurrent = other === tab ? 'page' : null
	document.title = tab ? `${tab.text} · Interleave` : 'Interleave'
	if (!tab) {
		showMessage('This link cannot be opened', `Its view, “${name}”, is not one of ${Object.keys(modules).join(', ')}.`)
		return
	}
	const withFiles = catalog.links?.[name]
	if (withFiles && link.without('view').fields.length === 0) {
		location.replace(`#${withFiles}`)
		return
	}
	const superseded = () => String(currentLink()) !== String(link)
	if (!links.has(name)) showMessage(`Loading ${tab.text}…`)
	try {
		const loading = loaded.get(name) ?? load(name)
		loaded.set(name, loading)
		loading.catch(() => loaded.delete(name))
		const {view, root} = await loading
		if (superseded()) return
		show(root, view)
		// The network may have gone by the first run, which reports any error. The editor has a simulator of its own.
		if (!catalog.nativeHost && name !== 'protocol') sharedModule.load().catch(() => {})
		if (links.get(name) === String(link)) return
		remember(name, link)
		view.open(link)
	} catch (error) {
		if (!superseded()) showMessage(`${tab.text} cannot be loaded`, cannotLoad('This view', error), 'Reload')
	}
}

/** @param {string} name */
async function load(name) {
	const [{createView}, start] = await Promise.all([inTime(`${name}/view.js`, modules[name]()), loadStart(name)])
	const root = Object.assign(document.createElement('div'), {className: name})
	return {root, view: createView(root, start, routerOf(name))}
}

/**
 * @param {string} name
 * @returns {Router}
 */
function routerOf(name) {
	const isCurrent = () => viewOf(currentLink()) === name
	return {
		replace(given) {
			// The view may draw before it has opened a link to which the user has just gone. That link must stay.
			if (!links.has(name) || isCurrent() && links.get(name) !== String(currentLink())) return
			const link = new Link(given.href) // as it will be read back
			if (links.get(name) !== String(link)) remember(name, link)
			if (isCurrent()) record(link)
		},
		checkpoint: () => isCurrent() && checkpoint(),
		redirect(link) {
			remember(name, new Link([['view', name]]))
			links.delete(name)
			if (isCurrent()) location.replace(link.href)
		},
	}
}

/**
 * Makes a view's tab lead back to the link that it shows.
 * @param {string} name
 * @param {Link} link
 */
function remember(name, link) {
	links.set(name, String(link))
	setTarget(name, link.href)
}

/**
 * @param {HTMLElement} root
 * @param {View} [view]
 */
function show(root, view) {
	if (root.isConnected) return
	visibleView?.setVisible?.(false)
	container.replaceChildren(root)
	scrollTo(0, 0)
	visibleView = view
	view?.setVisible?.(true)
}

/**
 * @param {string} title
 * @param {string} [text]
 * @param {string} [reload] the label of a button that reloads the page
 */
function showMessage(title, text, reload) {
	const root = document.createElement('main')
	render(root, h('h1', {}, title), text && h('p', {role: 'alert'}, text), reload && h('button', {onclick: () => location.reload()}, reload))
	show(root)
}

/** Shows the progress of the simulator's download, which begins before a view has to wait for it. */
function showLoading() {
	const {progress} = sharedModule
	render(/** @type {HTMLElement} */ (document.getElementById('loading')), progress !== undefined && loadingStatus(progress))
}

sharedModule.addEventListener('change', showLoading)
addEventListener('hashchange', route)
if (catalog.files) followEdits(container)
route()
