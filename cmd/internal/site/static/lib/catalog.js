// What all views know about this version of the simulator. Package site writes it into index.html.

/** @type {import('./api.js').Start} */
export const catalog = JSON.parse(document.getElementById('catalog')?.textContent ?? '')

// A proxy can make the server take a remote visitor for a local one. Nothing may start until the static site has loaded.
if (catalog.nativeHost && catalog.nativeHost !== location.host) {
	location.replace(`?static${location.hash}`)
	await new Promise(() => {})
}

/** @param {string} name */
export const protocolNamed = name => catalog.protocols.find(protocol => protocol.name === name)
