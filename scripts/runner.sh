# Runs the steps of scripts/check, .ci/run and scripts/check-all. The step NAME is the function step_NAME of steps.sh.
# shellcheck shell=bash
usage=$(sed -n '2,/^[^#]/s/^# \{0,1\}//p' "$0") # the script's first comment
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
source scripts/steps.sh
source scripts/fingerprint/evidence.sh

out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT
summary=
failed_steps=

# choose_steps DEFAULTS ARGS... sets steps to the steps that ARGS name, or else to DEFAULTS.
choose_steps() {
	local name
	steps=
	for name in "${@:2}"; do
		if [[ $name == -h || $name == --help ]]; then
			printf '%s\n\nBy default, it runs: %s\n\nAll steps: %s\n' "$usage" "${1:-nothing}" "$all_steps" | fold -s -w 80
			exit 0
		elif [[ $name == *' '* || " $all_steps " != *" $name "* ]]; then
			printf '%s: step "%s" is not allowed: want one of %s\n' "$0" "$name" "${all_steps// /, }" | fold -s -w 80 >&2
			exit 2
		elif [[ "$steps " != *" $name "* ]]; then
			steps+=" $name"
		fi
	done
	steps=${steps:-$1}
}

# run_step NAME goes on after a failure. It sets step_status, and step_counts to the step's numbers of tests.
run_step() {
	local -x CHECK_TOTALS=$out/$1.counts
	local outcome=ok
	: >"$CHECK_TOTALS"
	attempt "$1" "step_$1"
	if ((step_status != 0)); then
		outcome=FAILED failed_steps+=" $1"
		# No test may account for the failure.
		if [[ $(totals "$CHECK_TOTALS") == *' 0 failed'* ]]; then printf '0 1 0\n' >>"$CHECK_TOTALS"; fi
	fi
	step_counts=
	if [[ -s $CHECK_TOTALS ]]; then step_counts="  $(totals "$CHECK_TOTALS")"; fi
	summary+=$(printf '%-15s %6s %5d s%s' "$1" "$outcome" "$step_seconds" "$step_counts")$'\n'
}

# totals FILE... adds up counts of tests.
totals() {
	awk '{ passed += $1; failed += $2; skipped += $3 }
		END { printf "%d passed, %d failed%s\n", passed, failed, skipped ? ", " skipped " skipped" : "" }' "$@"
}

# finish prints a line for each step and, as the last line, the counts of all tests. It fails if a step has failed.
finish() {
	printf '== summary\n%s%-22s %5d s\n' "$summary" 'in all' "$SECONDS"
	if [[ -n $failed_steps ]]; then printf 'To repeat what failed: %s%s\n' "$0" "$failed_steps"; fi
	# Only scripts/release refuses stale evidence, because deriving it again takes too long for every commit.
	evidence_is_current || true
	totals "$out"/*.counts
	[[ -z $failed_steps ]]
}

# use_ci_flags makes the builds of many steps cheaper. Such builds share nothing with those of a plain go command.
use_ci_flags() {
	# Installing a C compiler would enable cgo halfway through, and so invalidate the build cache.
	if ! installed gcc; then export CGO_ENABLED=0; fi
	# With -trimpath, the tests that build a copy of the checkout find it in the build cache. Nothing here needs debug
	# information, and the step vet runs all of vet.
	GOFLAGS="$(go env GOFLAGS) -trimpath -gcflags=all=-dwarf=false -vet=off"
	export GOFLAGS
}
