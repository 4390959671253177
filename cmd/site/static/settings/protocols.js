// The choice of protocols.

import {catalog, protocolNamed} from '../lib/catalog.js'
import {marker, sentence, toast} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {checkbox, toggled} from './controls.js'
import {splitList} from './settings.js'

/** @import {Link} from '../lib/link.js' */
/** @import {Settings} from './settings.js' */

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
 * The checkbox of a protocol. The last one cannot be cleared.
 * @param {string} name
 * @param {string[]} chosen
 * @param {(chosen: string[]) => void} onChange
 * @param {{id: string}} props
 */
export function protocolChoice(name, chosen, onChange, props) {
	const protocol = protocolNamed(name)
	const toggle = (/** @type {boolean} */ checked) => {
		const others = toggled(chosen, name, checked)
		if (others.length === 0) toast('Choose another protocol first.')
		onChange(others.length > 0 ? others : chosen)
	}
	return checkbox(chosen.includes(name), toggle, props, protocol && marker(protocol.style), protocol?.title ?? name)
}

/**
 * Protocols by family, with their descriptions.
 * @param {import('../lib/api.js').Protocol[]} protocols
 * @param {string[]} chosen
 * @param {(chosen: string[]) => void} onChange
 */
export function protocolList(protocols, chosen, onChange) {
	return [...Map.groupBy(protocols, protocol => protocol.family)].map(([family, members]) => h('fieldset', {class: 'family', key: family},
		h('legend', {}, family),
		members.map(({name, help}) => h('div', {key: name},
			protocolChoice(name, chosen, onChange, {id: `choose-${name}`}),
			h('p', {class: 'note'}, h('code', {}, name), ' ', sentence(help)),
		)),
	))
}
