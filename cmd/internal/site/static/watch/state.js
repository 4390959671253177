// The link that the view shows, and how far its comparison has got.

import {protocolNamed} from '../lib/catalog.js'
import {Link} from '../lib/link.js'
import {StartError} from '../lib/simulator.js'
import {Task} from '../lib/task.js'

/**
 * @import {Comparison, Contention, Plan} from './api.js'
 * @import {PartialComparison, Runner} from './runner.js'
 */

/** While the slider moves, a position is simulated only if it lasts this long. */
const settleMs = 150

/**
 * Returns a plan with cards for the protocols of a link. It stands in for the link's own plan, which has to wait for
 * the simulator, so that a choice of a protocol is visible at once and the next choice adds to it.
 * @param {Link} link
 * @param {Plan} plan
 * @returns {Plan}
 */
function withProtocolsOf(link, plan) {
	const protocols = link.getAll('protocol').join().split(',')
	if (plan.protocols.length === 0 || protocols.join() === plan.protocols.join() || !protocols.every(protocolNamed)) return plan
	const cardsOf = (/** @type {string} */ protocol) => plan.cards.filter(card => card.protocol === protocol)
	const cards = protocols.flatMap(protocol => plan.protocols.includes(protocol)
		? cardsOf(protocol)
		: cardsOf(plan.protocols[0]).map(card => ({...card, protocol, variant: ''})))
	return {...plan, protocols, cards}
}

/**
 * Returns the Zipfian skew of a link, if it states a single one. Like withProtocolsOf, it stands in for the link's plan.
 * @param {Link} link
 */
function skewOf(link) {
	const distribution = link.get('distribution'), theta = link.get('theta')
	if (distribution === 'uniform') return '0'
	return ['zipfian', ''].includes(distribution) && /^\d*\.?\d+$/.test(theta) ? theta : undefined
}

export class ComparisonState {
	link
	/** @type {PartialComparison | undefined} belongs to link, and is undefined until that has a plan */
	current
	/** The last complete comparison, whose link may be another. */
	previous
	/** @type {Task<void>} */
	task

	/** Whether the link has nothing to do with previous, whose results must then not be shown. */
	#isUnrelated = false
	/** @type {Plan | undefined} that of the valid part of a link that was refused */
	#remainder
	#first
	#runner
	#router
	#onChange

	/**
	 * @param {Comparison} first the default comparison
	 * @param {Runner} runner
	 * @param {import('../main.js').Router} router
	 * @param {() => void} onChange
	 */
	constructor(first, runner, router, onChange) {
		this.#first = this.previous = this.current = first
		this.#runner = runner
		this.#router = router
		this.#onChange = onChange
		this.link = new Link(first.plan.link)
		this.task = new Task(onChange)
	}

	/** The plan of the cards that are shown. */
	get plan() {
		if (this.current) return this.current.plan
		if (this.#remainder) return this.#remainder
		return this.#isUnrelated || this.task.refused ? this.previous.plan : withProtocolsOf(this.link, this.previous.plan)
	}

	/** The results that are shown as stale, from a change of settings until the first new run finishes. */
	get staleOutcomes() { return this.#isUnrelated || this.#remainder || this.current?.outcomes.some(Boolean) ? [] : this.previous.outcomes }

	/** Whether the cards merely hold the place of those of a link that has no plan yet. */
	get isBlank() { return this.#isUnrelated && !this.current && !this.#remainder }

	/** The link to which a control applies its change. A link that was refused is no basis. */
	get base() { return !this.current && this.task.refused ? new Link(this.plan.link) : this.link }

	/** @returns {Contention} */
	get contention() {
		const name = 'Zipfian skew (theta)'
		const {contention} = this.plan, theta = this.current ? undefined : skewOf(this.base)
		const remark = this.isBlank ? '' : contention.label.replace(/^[^,]*/, '') // Without it, the slider would shift while it is dragged.
		if (theta !== undefined) return {theta: Number(theta), label: `${name}: ${theta}${remark}`, adjustable: this.isBlank || contention.adjustable}
		return this.isBlank ? {theta: 0, label: name, adjustable: true} : contention
	}

	get isDefault() { return this.link.changesTo(new Link(this.#first.plan.link)) === '' }

	showDefault() {
		this.link = new Link(this.#first.plan.link)
		this.previous = this.current = this.#first
		this.#isUnrelated = false
		this.#remainder = undefined
		this.task.set(undefined)
		this.#runner.preload()
	}

	/**
	 * Shows a link that has nothing to do with the previous one.
	 * @param {Link} link
	 * @param {{mayChart: boolean}} options see showOrChart
	 */
	open(link, options) {
		this.previous = this.#first
		this.#isUnrelated = true
		this.#remainder = undefined
		this.#load(link, options)
	}

	/** @param {string} theta */
	setContention(theta) {
		const link = this.base.without('tour').withSetting('distribution', 'zipfian').withSetting('theta', theta)
		this.#load(link, {isFromSlider: true})
	}

	/**
	 * Shows the runs of a link as timelines.
	 * @param {Link} link
	 */
	show(link) { return this.#load(link, {}) }

	/**
	 * Is like show, but passes the link to the Experiment view if it needs a chart.
	 * @param {Link} link
	 */
	showOrChart(link) { return this.#load(link, {mayChart: true}) }

	/**
	 * @param {Link} link
	 * @param {{isFromSlider?: boolean, mayChart?: boolean}} options
	 */
	async #load(link, {isFromSlider, mayChart}) {
		this.link = link
		this.current = undefined
		const suits = (/** @type {Comparison} */ comparison) => !(mayChart && comparison.plan.needsChart)
		const cached = this.#runner.cached(link)
		if (cached && suits(cached)) {
			this.#complete(cached)
			this.task.set(undefined)
			return
		}
		await this.task.run(async options => {
			const finished = await this.#runner.finished(link)
			options.signal.throwIfAborted()
			if (finished && suits(finished)) {
				this.#complete(finished)
				return
			}
			if (isFromSlider) await new Promise(resolve => { setTimeout(resolve, settleMs) })
			const plan = await this.#runner.plan(link, options).catch(async error => {
				if (!(error instanceof StartError)) this.#remainder = await this.#planRemainder(link, options)
				throw error
			})
			if (plan.needsChart && (mayChart || plan.cards.length === 0)) {
				this.#router.redirect(link.without('view').with('command', 'run'))
				return
			}
			// Other settings may call for another axis, which only their results tell.
			const previewAxis = mayChart || plan.changesOverTime || this.previous.plan.changesOverTime ? undefined : this.previous.summary.cards[0].axis
			this.#complete(await this.#runner.run(link, plan, {...options, previewAxis}, partial => {
				if (options.signal.aborted) return
				this.current = partial
				this.#onChange()
			}))
		})
	}

	/**
	 * Returns the plan of a link without its invalid settings, so that a mistake does not hide the others, or an exercise.
	 * @param {Link} link
	 * @param {import('../lib/simulator.js').CallOptions} options
	 */
	async #planRemainder(link, options) {
		const names = new Set(link.fields.map(([name]) => name).toReversed()), free = link.get('free').split(',')
		const suspects = [...[...names].map(name => [name]), free.filter(name => name !== 'protocol'), free]
		for (const omitted of suspects) {
			const plan = await this.#runner.plan(link.without(...omitted), options).catch(() => options.signal?.throwIfAborted())
			if (plan && plan.cards.length > 0) return plan
		}
		return undefined
	}

	/** @param {Comparison} comparison */
	#complete(comparison) {
		this.previous = this.current = comparison
		this.#isUnrelated = false
		if (!this.link.get('tour')) this.link = new Link(comparison.summary.link)
		this.#remainder = undefined
		this.#runner.save(this.link, comparison)
	}
}
