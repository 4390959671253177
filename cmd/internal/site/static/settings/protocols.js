// The choice of protocols.

import {catalog, protocolNamed} from '../lib/catalog.js'
import {marker, sentence, toast} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {checkbox, toggled} from './controls.js'
import {splitList} from './settings.js'

/** @import {Link} from '../lib/link.js' */
/** @import {Settings} from './settings.js' */
/** @typedef {{settings: Settings, chosen: string[], onChange: (chosen: string[]) => void}} Selection */

/**
 * Returns the names of the protocols that a link runs.
 * @param {Settings} settings
 * @param {Link} link
 */
export function protocolsOf(settings, link) {
	const text = link.getAll('protocol').join() || settings.get('protocol').default
	return text === 'all' ? catalog.protocols.map(protocol => protocol.name) : [...new Set(splitList([text]))]
}

/**
 * Returns a protocol's usual style. If two chosen protocols have the same colour, only the simulator knows which keeps it.
 * @param {string} name
 * @param {string[]} chosen
 */
function presumedStyle(name, chosen) {
	const style = protocolNamed(name)?.style
	const clashes = (/** @type {string} */ other) => other !== name && protocolNamed(other)?.style.colour === style?.colour
	return chosen.includes(name) && chosen.some(clashes) ? undefined : style
}

/**
 * The checkbox of a protocol. The last one cannot be cleared.
 * @param {string} name
 * @param {Selection} selection
 * @param {string} id
 */
export function protocolChoice(name, {settings, chosen, onChange}, id) {
	const protocol = protocolNamed(name), style = settings.styleOf(name) ?? presumedStyle(name, chosen)
	const toggle = (/** @type {boolean} */ checked) => {
		const others = toggled(chosen, name, checked)
		if (others.length === 0) toast('Choose another protocol first.')
		onChange(others.length > 0 ? others : chosen)
	}
	return checkbox(chosen.includes(name), toggle, {id}, style && marker(style), protocol?.title ?? name)
}

/**
 * Protocols by family, with their descriptions.
 * @param {import('../lib/api.js').Protocol[]} protocols
 * @param {Selection} selection
 */
export function protocolList(protocols, selection) {
	return [...Map.groupBy(protocols, protocol => protocol.family)].map(([family, members]) => h('fieldset', {class: 'family', key: family},
		h('legend', {}, family),
		members.map(({name, help}) => h('div', {key: name},
			protocolChoice(name, selection, `choose-${name}`),
			h('p', {class: 'note'}, h('code', {}, name), ' ', sentence(help)),
		)),
	))
}
