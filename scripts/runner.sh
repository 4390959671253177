# Runs the steps of scripts/check, .ci/run and scripts/check-all. The step NAME is the function step_NAME of steps.sh.
# shellcheck shell=bash
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
source scripts/fingerprint/evidence.sh
source scripts/steps.sh

out=$(mktemp -d)
background_job=
trap 'if [[ -n $background_job ]]; then kill -- "-$background_job" 2>/dev/null || true; fi; rm -rf "$out"' EXIT

# choose_steps DEFAULTS ARGS... sets the array steps to the steps that ARGS name, or else to the words of DEFAULTS.
choose_steps() {
	local name chosen=' '
	read -ra steps <<<"$1"
	shift
	for name; do
		if [[ $name == -h || $name == --help ]]; then
			printf 'usage: %s [STEP...]\n\n' "$0"
			printf 'By default, it runs: %s\n\nAll steps: %s\n' "${steps[*]}" "$all_steps" | fold -s -w 80
			exit 0
		elif [[ $name == *' '* || " $all_steps " != *" $name "* ]]; then
			printf '%s: step "%s" is not allowed: want one of %s\n' "$0" "$name" "${all_steps// /, }" | fold -s -w 80 >&2
			exit 2
		elif [[ $chosen != *" $name "* ]]; then
			chosen+="$name "
		fi
	done
	if (($# > 0)); then read -ra steps <<<"$chosen"; fi
}

# run_steps runs all chosen steps, whether or not some fail, and sets failed_steps.
run_steps() {
	local name
	for name in "${steps[@]}"; do
		if [[ " $background_steps " == *" $name "* && ${#steps[@]} -gt 1 ]]; then
			await_background
			set -m # The job gets its own process group, which the trap can end.
			run_step "$name" </dev/null >"$out/background" 2>&1 &
			background_job=$!
			set +m
		else
			run_step "$name"
		fi
	done
	await_background
	failed_steps=
	for name in "${steps[@]}"; do
		if [[ ! -e $out/$name.passed ]]; then failed_steps+=" $name"; fi
	done
}

await_background() {
	if [[ -z $background_job ]]; then return 0; fi
	wait "$background_job" || true
	background_job=
	cat "$out/background"
}

# run_step NAME leaves its outcome in files, so that it can run in the background.
run_step() {
	local -x CHECK_TOTALS=$out/$1.counts
	: >"$CHECK_TOTALS"
	attempt "$1" "step_$1"
	printf '%d\n' "$step_seconds" >"$out/$1.seconds"
	if ((step_status == 0)); then
		touch "$out/$1.passed"
	elif [[ $(totals "$CHECK_TOTALS") == *' 0 failed'* ]]; then
		printf '0 1 0\n' >>"$CHECK_TOTALS" # No test accounts for the failure.
	fi
}

# totals FILE... adds up counts of tests.
totals() {
	awk '{ passed += $1; failed += $2; skipped += $3 }
		END {
			printf "%d passed, %d failed", passed, failed
			if (skipped > 0) printf ", %d skipped", skipped
			printf "\n"
		}' "$@"
}

# finish prints a line for each step and, as the last line, the counts of all tests. It exits with 1 if a step has failed.
finish() {
	local name outcome counts
	printf '== summary\n'
	for name in "${steps[@]}"; do
		outcome=FAILED counts=
		if [[ -e $out/$name.passed ]]; then outcome=ok; fi
		if [[ -s $out/$name.counts ]]; then counts="  $(totals "$out/$name.counts")"; fi
		printf '%-12s %6s %5s s%s\n' "$name" "$outcome" "$(cat "$out/$name.seconds")" "$counts"
	done
	printf '%-19s %5d s\n' 'in all' "$SECONDS"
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
