// The tour. A question is only ever shown beside its own runs. The state is in #stage's data-tour:
//
//	(absent)   closed; the timelines show the user's settings
//	loading    the question's runs are being simulated; the old timelines are hidden
//	asking     timelines are shown, metrics are hidden
//	answered   metrics and the explanation are shown

import {differing, tour, words} from './words.js'

const $ = id => document.getElementById(id)

// tie is the relative difference below which two values count as equal.
const tie = 0.05

// showTour sets up the tour. simulate runs a link, draws it and returns the comparison, or
// nothing if it failed or was cancelled. Call close before drawing any other runs.
export function showTour(simulate) {
	const state = $('stage').dataset
	let at = 0
	let latest = 0 // identifies the pending load

	async function open(index) {
		at = index
		const question = tour[at], mine = ++latest
		const labels = question.choices.map(c => question.differs ? differing(question.differs, c) : c)
		const buttons = [...labels, words.equal].map(textContent =>
			Object.assign(document.createElement('button'), {type: 'button', disabled: true, textContent}))
		state.tour = 'loading'
		$('question').textContent = question.ask
		$('place').textContent = `${at + 1} / ${tour.length}`
		$('reason').textContent = ''
		$('back').disabled = at === 0
		$('next').disabled = at === tour.length - 1
		$('choices').replaceChildren(...buttons)
		$('question').focus({preventScroll: true})
		$('stage').scrollIntoView({block: 'nearest'})

		const comparison = await simulate(question.link)
		if (mine !== latest) return
		if (!comparison) return close()
		state.tour = 'asking'
		const right = buttons[winner(comparison.runs.map(r => r[question.by ?? 'throughput']))]
		for (const button of buttons) {
			button.disabled = false
			button.onclick = () => {
				state.tour = 'answered'
				right.className = 'right'
				if (button !== right) button.className = 'wrong'
				$('reason').textContent = `${button === right ? words.right : words.wrong(right.textContent)} ${question.why}`
			}
		}
	}

	function close() {
		latest++
		delete state.tour
		$('start').textContent = at === 0 ? words.start : words.resume
	}

	$('start').onclick = () => open(at)
	$('back').onclick = () => open(at - 1)
	$('next').onclick = () => open(at + 1)
	$('leave').onclick = () => {
		close()
		$('start').focus({preventScroll: true})
	}
	return {close}
}

// winner returns the index of the highest value, or values.length if the top two tie.
function winner(values) {
	const [first, second] = [...values].sort((a, b) => b - a)
	return second > first * (1 - tie) ? values.length : values.indexOf(first)
}
