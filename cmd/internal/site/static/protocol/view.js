// The Protocol view: a user's code on the left, and on the right its test and the steps of a failure. The code is a file of
// simulate serve, or the editor's draft. Package webprotocol is its other half.

import {catalog} from '../lib/catalog.js'
import {commandBar, copy, download} from '../lib/components.js'
import {h, messageOf, render} from '../lib/dom.js'
import {Link} from '../lib/link.js'
import {Memo} from '../lib/session.js'
import {Task, taskStatus} from '../lib/task.js'
import {Player} from '../schedule/player.js'
import {revealCurrentStep, verticalLanes} from '../schedule/steps.js'
import {assignmentDialog, requirementList, taskCard, template, titleOf} from './assignment.js'
import {Draft} from './draft.js'
import {draftNotice, draftsDialog} from './drafts.js'
import {editorKeys, fileOpener, textarea} from './editor.js'
import {listing, revealLine} from './listing.js'
import {cause, comparisonDialog, propertyList, scheduleInput, steps} from './results.js'
import {Tester} from './tester.js'

/** @import {Router} from '../main.js' */
/** @import {Assignment, Replay, Start} from './api.js' */
/** @typedef {{target: HTMLInputElement}} ControlEvent */

/**
 * @param {HTMLElement} root
 * @param {Start} start
 * @param {Router} router
 * @returns {import('../main.js').View}
 */
export const createView = (root, start, router) => new ProtocolView(root, start, router)

/** The quick properties run once the user has stopped typing for so long. */
const pauseMs = 200

const files = catalog.files ?? []

/** @type {Memo<string>} the assignment that a link without fields returns to */
const lastAssignment = new Memo('assignment', 'localStorage')

/** @type {(assignment: string) => Memo<string>} the unsaved text of its dialog */
const writtenFor = assignment => new Memo(`edit of ${assignment}`)

/** @param {Link} link */
const share = link => copy('Link', new URL(link.href, location.href).href)

class ProtocolView {
	#root
	#start
	#router
	#draft
	/** It has the fields protocol or editor, assignment and schedule. It has code only until the user has accepted or declined that. */
	#link = new Link()
	#tester = new Tester(() => this.#draw())
	#player = new Player(id => this.#moveTo(id), () => this.#draw())
	/** @type {{replay?: Replay, id: string}} the step that the user has chosen in a replay. That of a link waits for its replay. */
	#position = {id: ''}
	/** @type {number | undefined} */
	#pause
	/** @type {Task<Assignment>} */
	#page = new Task(() => this.#draw())
	/** @type {Task<Assignment>} the check of the text in the assignment's dialog */
	#check = new Task(() => this.#draw())
	/** @type {string | undefined} that text, until it is saved */
	#written
	/** @type {'comparison' | 'drafts' | 'assignment' | undefined} */
	#dialog
	/** @type {unknown} the step that was last scrolled into view */
	#revealed

	/**
	 * @param {HTMLElement} root
	 * @param {Start} start
	 * @param {Router} router
	 */
	constructor(root, start, router) {
		this.#root = root
		this.#start = start
		this.#router = router
		this.#draft = new Draft(start.starter, () => this.#draw())
		verticalLanes.addEventListener('change', () => this.#draw())
		addEventListener('keydown', event => root.isConnected && !this.#dialog && !this.#tester.isStale && this.#player.handleKey(event))
	}

	/** @param {Link} link */
	open(link) {
		const code = link.getAll('code').at(-1)?.replaceAll('\r\n', '\n')
		const resumed = files.length === 0 && link.without('view').fields.length === 0 && lastAssignment.get()
		this.#setLink(resumed ? link.with('assignment', resumed) : link)
		const assignment = this.#assignment, shipped = this.#start.assignments.find(({name}) => name === assignment)
		if (!this.#file) lastAssignment.set(assignment)
		this.#draft.open(assignment)
		this.#draft.offered = code === this.#draft.text ? undefined : code
		this.#dialog = undefined
		this.#written = writtenFor(assignment).get()
		this.#tester.ownSchedule = link.get('schedule')
		this.#tester.clear()
		this.#page.set(shipped)
		if (assignment && !shipped) this.#tester.describe(this.#page, assignment)
		this.#restart()
		this.#position = {id: link.get('step')}
		this.#tester.show({chosen: link.get('failure')})
	}

	/** @param {boolean} visible */
	setVisible(visible) {
		if (!visible) this.#player.pause()
	}

	/** The name of the protocol in a file, or "" for the editor. */
	get #file() {
		const isEditor = ['editor', 'code', 'assignment'].some(name => this.#link.getAll(name).length > 0), named = this.#link.get('protocol')
		return isEditor ? '' : files.includes(named) ? named : files[0] ?? ''
	}

	/** The name of an assignment that comes with the program, the text of a file, or "". */
	get #assignment() { return this.#link.get('assignment') }

	/** Tests code that has nothing to do with the last. */
	#restart() {
		this.#tester.clear()
		this.#test(!this.#file)
	}

	/** @param {boolean} quick */
	#test(quick) {
		clearTimeout(this.#pause)
		if (this.#draft.offered !== undefined) return
		if (this.#link.getAll('code').length > 0) this.#setLink(this.#link.without('code').with('editor', 'true'))
		const file = this.#file
		this.#tester.run({file, code: file ? '' : this.#draft.text}, this.#assignment, quick)
	}

	#edited() {
		clearTimeout(this.#pause)
		this.#pause = setTimeout(() => this.#test(true), pauseMs)
		this.#player.pause()
		this.#tester.invalidate()
	}

	/** @param {Link} link */
	#setLink(link) {
		this.#link = link.without('failure', 'step')
	}

	/** @param {string} [text] */
	#replaceDraft(text) {
		this.#dialog = undefined
		this.#draft.replace(text)
		this.#restart()
		document.getElementById('code')?.focus({preventScroll: true})
	}

	/** @param {string} assignment */
	#setAssignment(assignment) {
		this.open(new Link([['view', 'protocol'], assignment ? ['assignment', assignment] : ['editor', 'true']]))
	}

	/**
	 * Opens the text of the dialog if it is valid. The author's solution comes along.
	 * @param {string} assignment
	 */
	async #saveAssignment(assignment) {
		const code = this.#draft.text
		if (!await this.#tester.describe(this.#check, assignment)) return
		writtenFor(this.#assignment).set(undefined)
		this.#setAssignment(assignment)
		if (!this.#draft.newest) this.#replaceDraft(code) // Even the starter keeps the assignment in the menu.
	}

	/** @param {'comparison' | 'drafts' | 'assignment'} [dialog] */
	#setDialog(dialog) {
		this.#dialog = dialog
		this.#check.set(undefined)
		this.#tester.comparison.set(undefined)
	}

	/** @param {string} id */
	#moveTo(id) {
		this.#position = {replay: this.#tester.replay.result, id}
		this.#tester.show({chosen: this.#tester.failure?.name ?? ''}) // A shorter failure must not replace the one that is being studied.
	}

	/**
	 * @param {string} chosen
	 * @param {string} ownSchedule
	 */
	#show(chosen, ownSchedule) {
		this.#player.pause()
		this.#setLink(this.#link.with('schedule', ownSchedule))
		this.#tester.show({chosen, ownSchedule})
	}

	#draw() {
		try {
			this.#render()
		} catch (error) { // The code in the sandbox can forge a response of any shape.
			if (this.#file || !this.#tester.report && !this.#page.result) throw error
			this.#tester.comparison.result = this.#tester.replay.result = this.#page.result = undefined
			this.#tester.clear()
			this.#tester.test.run(() => Promise.reject(new Error(`The code has interfered with its worker (${messageOf(error)}).`)))
		}
	}

	#render() {
		const tester = this.#tester, replay = tester.replay.result, {report} = tester
		// Another failure may be replayed until the test reaches the chosen one.
		if (!report?.pending?.includes(tester.chosen) && !tester.replay.stale) this.#position.replay ??= replay
		const step = (this.#position.replay ?? replay) === replay ? this.#position.id : ''
		this.#player.show(replay?.run.steps ?? [], step || replay?.start || '')
		this.#router.replace(this.#link.with('failure', tester.chosen).with('step', step))
		const call = tester.isStale || tester.replay.stale ? undefined : replay?.calls.at(this.#player.index)
		const code = this.#file
			? report?.listing.text && listing(report.listing, call)
			: listing({name: this.#start.fileName, text: this.#draft.offered ?? this.#draft.text}, call,
				textarea(this.#draft, {onEdit: () => this.#edited(), onRun: () => this.#test(false)}))
		render(this.#root, h('main', {'data-state': tester.isStale && tester.test.state === 'done' ? 'idle' : tester.test.state},
			this.#assignment ? taskCard(this.#assignment, this.#page, this.#assignmentMenu()) : h('h1', {class: 'visually-hidden'}, 'Protocol'),
			h('section', {class: 'code', 'aria-label': 'Source'},
				this.#toolbar(),
				!this.#file && draftNotice(this.#draft, this.#start.fileName, text => this.#replaceDraft(text)),
				code,
				h('p', {class: 'note'}, call?.executed.length
					? 'The call has run the shaded lines. ▸ marks its answer or its failure, whose cause may be earlier.'
					: this.#file && 'Save the file, and every view follows.'),
				!this.#file && editorKeys(),
			),
			h('section', {class: 'outcome', 'aria-label': 'Test'}, this.#draft.offered === undefined ? this.#outcome() : this.#offer()),
		), this.#dialogContent())
		if (this.#revealed === call) return
		this.#revealed = call
		revealCurrentStep(this.#root)
		revealLine(this.#root)
	}

	#dialogContent() {
		const tester = this.#tester, close = () => this.#setDialog()
		if (this.#dialog === 'drafts') return draftsDialog(this.#draft, text => this.#replaceDraft(text), close)
		if (this.#dialog === 'comparison') return comparisonDialog(tester.comparison, Boolean(tester.report?.passed) && !tester.isStale, close)
		const text = this.#written ?? (this.#start.assignments.find(({name}) => name === this.#assignment)?.text || this.#assignment || template)
		const onEdit = (/** @type {string} */ edited) => {
			this.#written = edited
			writtenFor(this.#assignment).set(edited)
		}
		return this.#dialog && assignmentDialog(text, this.#check, {onEdit, onSave: () => this.#saveAssignment(text), onClose: close})
	}

	#toolbar() {
		const {fileName, library} = this.#start, draft = this.#draft, file = this.#file
		const onchange = (/** @type {ControlEvent} */ {target: {value}}) => {
			location.hash = new Link([['view', 'protocol'], value ? ['protocol', value] : ['editor', 'true']]).href
		}
		const shareCode = () => share(this.#link.without('editor').with('code', draft.offered ?? draft.text))
		return h('header', {class: 'row'},
			files.length > 0
				? h('select', {'aria-label': 'Protocol', value: file, onchange}, files.map(name => h('option', {value: name}, name)), h('option', {value: ''}, 'Editor'))
				: h('h2', {}, fileName),
			!file && h('span', {class: 'row push actions'},
				draft.offered === undefined && [
					h('button', {type: 'button', id: 'drafts', class: 'link', 'aria-haspopup': 'dialog', onclick: () => this.#setDialog('drafts')}, 'Drafts'),
					fileOpener('Open', '.py', text => this.#replaceDraft(text)),
				],
				h('button', {type: 'button', id: 'download', class: 'link', onclick: () => download(fileName, draft.offered ?? draft.text)}, 'Download'),
				h('button', {type: 'button', id: 'share-code', class: 'link', onclick: shareCode}, 'Share this code'),
			),
			!file && h('details', {class: 'library'}, h('summary', {}, 'The library'), h('pre', {tabindex: 0}, library)),
		)
	}

	#offer() {
		const decline = () => {
			this.#draft.offered = undefined
			this.#restart()
		}
		return h('div', {class: 'card offer'},
			h('h2', {}, 'This code comes from a link'),
			h('p', {}, 'It has not run. It would run in a sandbox of this browser, without access to the network, your files or this site’s data.',
				!this.#draft.isStarter && ' It would replace your draft, which stays under “Drafts”.'),
			h('div', {class: 'row'},
				h('button', {type: 'button', id: 'accept-code', class: 'button primary', onclick: () => this.#replaceDraft(this.#draft.offered)}, 'Run this code'),
				h('button', {type: 'button', class: 'button', onclick: decline}, 'Open my draft'),
			),
		)
	}

	#outcome() {
		const tester = this.#tester, {report, replay, isStale} = tester, requirements = this.#page.result?.requirements ?? []
		const failure = tester.ownSchedule ? undefined : tester.failure
		const choose = (/** @type {string} */ name) => {
			this.#show(name, '')
			if (requirements.length > 0) this.#root.querySelector('.cause')?.scrollIntoView()
		}
		const compare = () => {
			this.#dialog = 'comparison'
			tester.compare(this.#draft.text)
		}
		return [
			h('header', {class: 'row'},
				h('h2', {class: `verdict ${isStale ? 'stale' : ''}`, role: 'status'}, report && h('span', {class: report.verdict.tone}, report.verdict.text)),
				h('span', {class: 'row push'}, this.#file
					? h('a', {class: 'button', href: `#${catalog.links?.watch}`}, 'Compare')
					: [
						h('button', {type: 'button', id: 'whole-test', class: 'button primary', onclick: () => this.#test(false)}, 'Run the whole test'),
						h('button', {type: 'button', id: 'compare', class: 'button', onclick: compare}, 'Compare'),
					]),
			),
			!this.#file && !this.#assignment && this.#assignmentMenu(),
			tester.startStatus
				? h('p', {class: 'status running', role: 'status'}, tester.startStatus)
				: this.#page.state !== 'failed' && taskStatus(tester.test, 'Testing'),
			report?.problem && h('section', {class: isStale ? 'cause stale' : 'cause'}, h('h2', {}, 'Error'), h('pre', {}, report.problem)),
			requirements.length > 0 && requirementList(requirements, report?.marks ?? [], {isStale, shown: failure?.name, onChoose: choose}),
			report && h('div', {class: isStale ? 'report stale' : 'report', inert: isStale},
				propertyList(report, tester.isQuick, failure, choose, requirements.map(({name}) => name)),
				report.detail.map(text => h('p', {class: 'muted'}, text)),
				cause(tester, choose),
				!report.problem && scheduleInput(tester.schedule, schedule => this.#show(tester.chosen, schedule)),
				replay.state === 'failed' && taskStatus(replay, 'Replaying'),
				replay.result ? h('div', {class: replay.stale ? 'replay stale' : 'replay', inert: replay.stale}, steps(replay.result, this.#player))
					: report.command && !tester.failure && commandBar(report.command),
			),
		]
	}

	#assignmentMenu() {
		const given = this.#assignment, {assignments} = this.#start, isOwn = (/** @type {string} */ text) => text && !assignments.some(({name}) => name === text)
		const own = [...new Set([...this.#draft.versions.map(({assignment}) => assignment), given])].filter(isOwn).toSorted()
		const onchange = (/** @type {ControlEvent} */ {target: {value}}) => {
			this.#setAssignment(value)
			document.getElementById('assignment')?.focus() // The menu may have moved.
		}
		const shareAssignment = () => share(new Link([['view', 'protocol'], ['assignment', given]]))
		return h('div', {class: 'row assignment'},
			h('label', {class: 'row'}, h('span', {class: 'muted'}, 'Assignment'), h('select', {id: 'assignment', value: given, onchange},
				h('option', {value: ''}, 'None'),
				assignments.map(({name, title}) => h('option', {value: name}, title)),
				own.map(text => h('option', {value: text}, titleOf(text))),
			)),
			fileOpener('Open a file', '.yaml,.yml', text => this.#setAssignment(text)),
			h('button', {type: 'button', id: 'edit-assignment', class: 'link', onclick: () => this.#setDialog('assignment')}, given ? 'Edit' : 'Write one'),
			given && h('button', {type: 'button', id: 'share-assignment', class: 'link', title: 'The link has none of your code.', onclick: shareAssignment}, 'Share link'),
		)
	}
}
