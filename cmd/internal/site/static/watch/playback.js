// The cursor that moves across all timelines. It sets the CSS variable --now and the clock's text itself, because
// drawing the whole view for each frame would be wasteful.

import {icon} from '../lib/components.js'
import {h} from '../lib/dom.js'

/** @import {Axis} from './api.js' */

/** The time that the cursor takes to cross a timeline. */
const sweepMs = 10_000
/** The cursor starts here, so that the first frame already shows much of each timeline. */
const firstPosition = 0.6

export class Playback {
	#isStill = matchMedia('(prefers-reduced-motion: reduce)').matches
	#playing = !this.#isStill
	#visible = false
	#position = this.#playing ? firstPosition : 1
	#frame = 0
	/** @type {Axis | undefined} */
	#axis
	/** @type {HTMLElement | undefined} */
	#clock

	#root
	#onChange

	/**
	 * @param {HTMLElement} root
	 * @param {() => void} onChange
	 */
	constructor(root, onChange) {
		this.#root = root
		this.#onChange = onChange
	}

	/** The position of a cursor that the user has stopped or moved. Setting it to undefined changes nothing. */
	get paused() { return this.#playing || this.#isStill && this.#position === 1 ? undefined : this.#position }

	/** @param {number | undefined} position */
	set paused(position) {
		if (position === undefined) return
		this.#playing = false
		this.#schedule()
		this.#moveTo(position)
	}

	/** @param {boolean} visible */
	setVisible(visible) {
		this.#visible = visible
		this.#schedule()
	}

	/**
	 * Moves the cursor, if playback is paused.
	 * @param {number} position from 0 to 1
	 */
	scrub(position) {
		if (!this.#playing) this.#moveTo(position)
	}

	/**
	 * Returns the button and the clock.
	 * @param {Axis | undefined} axis the axis of all timelines, if they share one
	 */
	render(axis) {
		this.#axis = axis
		this.#moveTo(this.#position)
		const label = this.#playing ? 'Pause' : 'Play'
		const ref = (/** @type {HTMLElement} */ clock) => {
			this.#clock = clock
			this.#moveTo(this.#position)
		}
		return h('div', {class: 'row playback'},
			h('button', {type: 'button', id: 'play', class: 'button', 'aria-label': label, onclick: () => this.#toggle()},
				icon(this.#playing ? 'pause' : 'play'), h('span', {class: 'wide'}, label),
			),
			h('span', {class: 'wide clock'}, h('b', {ref}), axis ? ` of ${axis.length} ${axis.unit}` : '%', h('small', {}, 'simulated time')),
		)
	}

	#toggle() {
		this.#playing = !this.#playing
		this.#schedule()
		this.#onChange()
	}

	#schedule() {
		cancelAnimationFrame(this.#frame)
		if (!this.#playing || !this.#visible) return
		const start = performance.now() - this.#position * sweepMs
		const advance = () => {
			this.#moveTo((performance.now() - start) / sweepMs % 1)
			this.#frame = requestAnimationFrame(advance)
		}
		advance()
	}

	/** @param {number} position */
	#moveTo(position) {
		this.#position = Number(position.toFixed(4)) // It must be short enough for a link.
		this.#root.style.setProperty('--now', String(this.#position))
		const length = this.#axis?.length ?? 100
		this.#clock?.replaceChildren((this.#position * length).toFixed(length < 20 ? 1 : 0))
	}
}
