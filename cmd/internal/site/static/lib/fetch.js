// Downloads the site's data.

/**
 * Returns the content of a JSON file of the site. It fails if the server reports an error.
 * @param {string} path
 * @returns {Promise<any>}
 */
export async function fetchJSON(path) {
	const response = await fetch(path)
	if (!response.ok) throw new Error(`${path}: ${response.status} ${response.statusText}`)
	return response.json()
}
