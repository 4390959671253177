// The instant that the view shows, and the event of the story that belongs to it.

import {millisecond} from './time.js'

/** @import {Step} from './api.js' */

/** Playback stays on each event of the story for this long. */
const eventMs = 1800
/** Between events, playback takes this long for the whole run. */
const runMs = 15_000

export class Cursor {
	time = 0
	/** The index of the last event that has happened, or -1. Several events can have the same time. */
	step = -1
	playing = false
	/** Whether the user wants to see the outcome only at the last event. */
	hidesOutcome = false

	/** @type {Step[]} */
	#steps = []
	#duration = 0
	#frame = 0
	#onChange

	/** @param {() => void} onChange */
	constructor(onChange) {
		this.#onChange = onChange
	}

	/**
	 * Begins with another run or story.
	 * @param {import('./api.js').View} view
	 * @param {number} [step] one of several events at the view's cursor, instead of the last
	 */
	reset({story, duration, cursor}, step = -1) {
		this.#steps = story.steps
		this.#duration = duration
		if (story.steps[step]?.at === cursor) this.moveToStep(step)
		else this.moveTo(cursor)
	}

	/** The current event, if the time alone would select a later one. */
	get ambiguousStep() { return this.#steps[this.step + 1]?.at === this.time ? this.step : undefined }

	/** @param {number} time */
	moveTo(time) {
		this.#stop()
		this.#setTime(time)
		this.#onChange()
	}

	/** @param {number} step */
	moveToStep(step) {
		if (!this.#steps[step]) return
		this.#stop()
		this.#setStep(step)
		this.#onChange()
	}

	/**
	 * Steps through the story, unless the key already means something where the focus is.
	 * @param {KeyboardEvent} event
	 */
	handleKey(event) {
		const isIn = (/** @type {string} */ selector) => event.target instanceof Element && event.target.closest(selector)
		if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || isIn('select, input:not([type=checkbox])')) return
		const ends = isIn('.story') && {Home: 0, End: this.#steps.length - 1} // Elsewhere, these keys scroll the page.
		const step = {ArrowLeft: this.previousStep, ArrowRight: this.step + 1, ...ends}[event.key]
		if (step === undefined) return
		event.preventDefault()
		this.moveToStep(step)
	}

	/** The event before the cursor. It is the current one if the cursor has moved on since. */
	get previousStep() { return this.#steps[this.step]?.at < this.time ? this.step : this.step - 1 }

	/** Whether the view must now omit what happens after the cursor. */
	get hidesFuture() { return this.hidesOutcome && this.step < this.#steps.length - 1 }

	/** The time up to which the view may show the run. */
	get horizon() { return this.hidesFuture ? this.time : Infinity }

	pause() {
		if (!this.playing) return
		this.#stop()
		this.#onChange()
	}

	play() {
		if (this.time >= this.#duration) this.#setTime(0)
		this.playing = true
		let resumeAt = performance.now()
		const advance = () => {
			const now = performance.now()
			this.#frame = requestAnimationFrame(advance)
			if (now < resumeAt) return
			const time = this.time + (now - resumeAt) / runMs * this.#duration
			if (this.#steps[this.step + 1]?.at <= time) {
				this.#setStep(this.step + 1)
				resumeAt = now + eventMs
			} else {
				this.#setTime(Math.max(this.time, Math.floor(time / millisecond) * millisecond))
				resumeAt = now
			}
			if (this.time >= this.#duration) this.#stop()
			this.#onChange()
		}
		advance()
	}

	#stop() {
		cancelAnimationFrame(this.#frame)
		this.playing = false
	}

	/** @param {number} time */
	#setTime(time) {
		this.time = Math.min(Math.max(time, 0), this.#duration)
		this.step = this.#steps.findLastIndex(step => step.at <= this.time)
	}

	/** @param {number} step */
	#setStep(step) {
		this.step = step
		this.time = this.#steps[step].at
	}
}
