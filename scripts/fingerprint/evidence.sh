# Compares the fingerprint of results with the one that scripts/check-all last saw; see fingerprint_test.go.
# shellcheck shell=bash

readonly current_fingerprint=scripts/fingerprint/testdata/current.txt
readonly checked_fingerprint=scripts/fingerprint/testdata/checked.txt

# evidence_is_current fails, and names some of the changed runs, if the two differ.
evidence_is_current() {
	local changed
	if cmp -s "$current_fingerprint" "$checked_fingerprint"; then return 0; fi
	changed=$(sort "$current_fingerprint" "$checked_fingerprint" | uniq -u | sed -E 's/ +[0-9a-f]+ [0-9a-f]+$//' | uniq)
	printf 'The evidence is stale: results have changed since scripts/check-all last passed.\n'
	printf 'Runs that differ: %d, including %s.\n' "$(wc -l <<<"$changed")" "$(sed -n '1,3s/.*/"&"/p' <<<"$changed" | paste -sd' ' -)"
	printf 'Run scripts/check-all, and commit the fingerprint that it records.\n'
	return 1
}

# record_fingerprint SEEN records the copy of the fingerprint that was made before the checks.
record_fingerprint() {
	if ! cmp -s "$1" "$current_fingerprint"; then
		printf '%s has changed during the checks, so nothing is recorded.\n' "$current_fingerprint"
		return 1
	elif ! cmp -s "$1" "$checked_fingerprint"; then
		cp "$1" "$checked_fingerprint"
		printf 'Recorded the fingerprint. Commit %s.\n' "$checked_fingerprint"
	fi
}
