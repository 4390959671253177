// What a walk does in a page: it takes a random action, and describes the screen. See walk_long_test.go.
({
	/** Returns a line for each element and text, except for those in the elements that a selector matches. */
	screen(ignored) {
		const lines = []
		const describe = node => {
			if (node instanceof Text && !/^[\s·]*$/.test(node.data)) lines.push(node.data)
			if (!(node instanceof Element) || node.matches(ignored)) return
			const attributes = [...node.attributes].filter(({name}) => !['open', 'tabindex', 'href'].includes(name))
			const state = node.matches('input, select, textarea') ? [node.value, node.checked] : []
			lines.push(['<' + node.localName, ...attributes.map(({name, value}) => `${name}="${value}"`).sort(), ...state].join(' '))
			node.childNodes.forEach(describe)
		}
		describe(document.querySelector('#view, .manual'))
		return lines
	},

	/**
	 * Uses a control that the selector avoided does not match, and says what it did. If that leads to another document,
	 * it leaves that step to the caller. dice are numbers from 0 to 1.
	 */
	async act(avoided, texts, dice) {
		const pick = list => list[Math.floor(dice.pop() * list.length)]
		const scope = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.querySelector('#view, .manual')
		const controls = [...scope.querySelectorAll('a, button, input, select, textarea, summary, [role=slider], [role=application]')]
			.filter(e => e.checkVisibility() && !e.closest(`[inert], :disabled, [type=file], [data-file], [aria-label=Contents], ${avoided}`))
			.filter(e => !/^(Share|Copy|Skip|Save|Download)/.test(e.textContent) && (!e.matches('a') || e.origin === location.origin))
		const chance = dice.pop()
		if (scope.matches('dialog') && chance < 0.25) {
			scope.close()
			return {did: 'close the dialog'}
		}
		if (navigation.canGoBack && chance > 0.88) return {did: 'go back', back: true}

		// Similar controls count as one, so that a long list does not take all turns. The least used ones come first.
		const kindOf = e => [e.localName, e.type, e.matches('select') || e.id, e.parentElement.closest('[class]').className].join()
		const uses = window.walkUses ??= {}, kinds = [...Map.groupBy(controls, kindOf)]
		const fewest = Math.min(...kinds.map(([kind]) => uses[kind] ?? 0))
		const [kind, members] = pick(kinds.filter(([other]) => (uses[other] ?? 0) === fewest)), e = pick(members)
		uses[kind] = fewest + 1
		const name = `${e.localName} "${(e.ariaLabel || e.id || e.name || e.textContent).slice(0, 60)}"`
		const set = value => {
			e.value = value
			for (const type of ['input', 'change']) e.dispatchEvent(new Event(type, {bubbles: true}))
			return {did: `set ${name} to "${e.value}"`}
		}
		if (e.matches('a') && e.href.split('#')[0] !== location.href.split('#')[0]) return {did: `follow ${name}`, open: e.href}
		if (e.matches('select')) return set(pick([...e.options].filter(option => !option.disabled)).value)
		if (e.matches('[type=range]')) return set(dice.pop() * e.max)
		if (e.matches('textarea, [type=text], [type=number], [type=search]')) return set(pick(texts))
		if (e.matches('[role]')) {
			const {left, top, width, height} = e.getBoundingClientRect()
			const place = {clientX: left + dice.pop() * width, clientY: top + dice.pop() * height, buttons: 1}
			for (const type of ['mousemove', 'pointerdown', 'click', 'pointerleave']) e.dispatchEvent(new PointerEvent(type, place))
			return {did: `point into ${name}`}
		}
		const plays = /^(Play|Replay)$/.test(e.textContent)
		e.click()
		if (plays) {
			await new Promise(done => setTimeout(done, 200))
			if (!/^(Play|Replay)$/.test(e.textContent)) e.click()
		}
		return {did: `click ${name}`}
	},
})
