# Records the fingerprint of results with which each part of scripts/check-all last passed; see fingerprint_test.go.
# shellcheck shell=bash disable=SC2154 # steps.sh sets all_steps.

readonly passed_parts=scripts/fingerprint/passed.txt

fingerprint() { git hash-object scripts/fingerprint/testdata/current.txt; }

# record_part NAME [FINGERPRINT] replaces the part's record. Without a fingerprint, the part has failed.
record_part() {
	touch "$passed_parts"
	{ sed "/^$1 /d" "$passed_parts" && printf '%s %s\n' "$1" "${2:-failed}"; } | LC_ALL=C sort >"$passed_parts.$$"
	mv "$passed_parts.$$" "$passed_parts"
}

stale_parts() {
	local name current stale=
	current=$(fingerprint)
	for name in $all_steps; do
		if ! grep -qsxF "$name $current" "$passed_parts"; then stale+=" $name"; fi
	done
	printf '%s' "${stale# }"
}

# evidence_is_current fails, and lists the stale parts, if there are any.
evidence_is_current() {
	local stale
	stale=$(stale_parts)
	if [[ -z $stale ]]; then return 0; fi
	printf 'These parts of scripts/check-all are stale: %s\n' "$stale" | fold -s -w 80
	return 1
}
