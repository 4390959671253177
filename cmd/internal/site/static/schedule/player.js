// The position in a run, and the ways to change it: buttons, keys and playback.

/** @import {Step} from './api.js' */

/** Playback leaves time to read each sentence. */
const stepMs = 1800

/** No step has this ID, so it selects the last one. A user who sees the outcome thus still sees it after an edit. */
export const lastStep = 'end'

export class Player {
	/** @type {Step[]} */
	#steps = []
	index = 0
	/** @type {number | undefined} */
	#timer
	#onMove
	#onChange

	/**
	 * @param {(id: string) => void} onMove must call show with the step's ID
	 * @param {() => void} onChange is called when playback starts or stops
	 */
	constructor(onMove, onChange) {
		this.#onMove = onMove
		this.#onChange = onChange
	}

	get step() { return this.#steps.at(this.index) }
	get isPlaying() { return this.#timer !== undefined }
	get isAtEnd() { return this.index >= this.#steps.length - 1 }

	/**
	 * Selects a step. An ID that the steps lack, as after an edit, selects the step of its operation or else the last one.
	 * @param {Step[]} steps
	 * @param {string} id empty for the first step
	 */
	show(steps, id) {
		const indexOf = (/** @type {string} */ wanted) => steps.findIndex(step => step.id === wanted)
		this.#steps = steps
		this.index = id ? [indexOf(id), indexOf(id.split('.')[0]), steps.length - 1].find(index => index >= 0) ?? 0 : 0
	}

	/** @param {number} index */
	goTo(index) {
		this.pause()
		if (index in this.#steps) this.#move(index)
	}

	/** @param {number} index */
	#move(index) { this.#onMove(index === this.#steps.length - 1 ? lastStep : this.#steps[index].id) }

	/** Starts or stops playback. At the end, it starts again from the first step. */
	toggle() {
		if (this.isPlaying) {
			this.pause()
			return
		}
		this.goTo(this.isAtEnd ? 0 : this.index + 1)
		if (!this.isAtEnd) this.#timer = setInterval(() => this.#advance(), stepMs)
		this.#onChange()
	}

	pause() {
		if (!this.isPlaying) return
		clearInterval(this.#timer)
		this.#timer = undefined
		this.#onChange()
	}

	#advance() {
		this.#move(this.index + 1)
		if (this.isAtEnd) this.pause()
	}

	/**
	 * Handles the arrow keys and the space bar, unless the focused control has its own use for them.
	 * @param {KeyboardEvent} event
	 */
	handleKey(event) {
		const isIn = (/** @type {string} */ selector) => event.target instanceof Element && event.target.closest(selector)
		if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || isIn('textarea, select, input[type=text], .scroll')) return
		if (event.key === 'ArrowLeft') this.goTo(this.index - 1)
		else if (event.key === 'ArrowRight') this.goTo(this.index + 1)
		else if (event.key === ' ' && !isIn('button:not(.op), input, summary')) this.toggle()
		else return
		event.preventDefault()
	}
}
