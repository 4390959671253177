# The steps of scripts/check, .ci/run and scripts/check-all; see runner.sh.
# Each step installs what it needs where it can, and depends on no other step. A test that lacks a program is skipped.
# shellcheck shell=bash disable=SC2034,SC2154 # runner.sh reads the lists, and sets out.

lint_steps='format vet staticcheck lint tidy generated'
ci_steps="$lint_steps shellcheck javascript libraries servers tests databases slow wine race readme"
evidence_steps='cross-arch long'
all_steps="$ci_steps $evidence_steps"

# These steps mostly wait or use one CPU, so each runs beside the steps after it.
background_steps='servers databases cross-arch'

# Less garbage collection makes the compiler, the linters and most simulations faster.
collect_less() { export GOGC=400; }

# tests_need PACKAGE... is need for tests that skip themselves. The test cache would keep a skip after an installation.
tests_need() {
	if ! need "$@"; then
		GOFLAGS="$(go env GOFLAGS) -count=1"
		export GOFLAGS
	fi
}

# source_files PATTERN... prints the files that are or may be committed, each ended by a zero byte.
source_files() {
	local name
	git ls-files -z --cached --others --exclude-standard -- "$@" | while IFS= read -r -d '' name; do
		if [[ -f $name ]]; then printf '%s\0' "$name"; fi
	done
}

step_format() {
	local files
	files=$(source_files '*.go' | xargs -0 go tool -modfile=tools/go.mod gofumpt -l)
	if [[ -n $files ]]; then
		printf 'not formatted (run: go tool -modfile=tools/go.mod gofumpt -w FILES):\n%s\n' "$files"
		return 1
	fi
}

step_vet() {
	collect_less
	go vet -tags slow,long ./...
	go -C tools vet ./...
}

step_staticcheck() {
	collect_less
	GOMEMLIMIT=3GiB tool staticcheck -tags slow,long ./...
	go -C tools tool staticcheck ./...
}

# The project's own rules, and the tests of the tools. They read files outside their module, which the test cache ignores.
step_lint() {
	collect_less
	GOMEMLIMIT=3GiB go -C tools test -json -count=1 ./... | count
}

step_tidy() {
	local module
	for module in . tools tools/against tools/measure examples/research; do
		go -C "$module" mod tidy -diff
	done
}

# Files are compared with what they were before, not with the last commit, so that the step can run before a commit.
step_generated() {
	local before after
	collect_less
	before=$(source_files | xargs -0 cksum)
	go generate ./...
	after=$(source_files | xargs -0 cksum)
	if [[ $before != "$after" ]]; then
		printf 'go generate ./... changed:\n'
		diff <(printf '%s\n' "$before") <(printf '%s\n' "$after") | sed -n 's/^[<>] [0-9]* [0-9]* //p' | sort -u
		return 1
	fi
}

step_shellcheck() {
	if need shellcheck; then
		git grep --untracked -lzE '^(#!/usr/bin/env bash|#!/bin/sh|# shellcheck shell=)' -- .ci scripts ':!*.go' |
			xargs -0 shellcheck --external-sources --source-path=SCRIPTDIR:scripts --severity=warning
	else
		skip 'shellcheck is not installed'
	fi
}

step_javascript() {
	if installed npm; then scripts/check-js; else skip 'npm is not installed'; fi
}

step_libraries() { scripts/check-libraries; }

# The README's test command.
step_tests() { go test ./... -json | count; }

suite() {
	collect_less
	go run ./scripts/testsuite "$1" | count -skips
}

# tagged_suite NAME also installs the browsers, compilers and interpreters that the slow and the long tests use.
tagged_suite() {
	tests_need chromium chromium-driver firefox-esr iproute2 python3 default-jdk-headless g++
	if installed npm; then scripts/check-js --install || true; fi # for the accessibility audits
	need_pythons
	suite "$1"
}

step_slow() { tagged_suite slow; }

# The experiments behind the manual's figures, and the largest samples.
step_long() {
	unset INTERLEAVE_TEST_SAMPLE
	tagged_suite long
}

# The race detector needs cgo. By default, it makes every process sleep for a second before it exits.
step_race() {
	if need gcc libc6-dev; then
		GORACE=atexit_sleep_ms=0 CGO_ENABLED=1 suite race
	else
		skip 'the race detector needs a C compiler'
	fi
}

# Fixed-seed random scripts and the labs give the same results on real databases, or differ for a named reason.
step_databases() {
	local files labs system job jobs=() status=0
	need postgresql mariadb-server || true
	collect_less
	go -C tools/against vet ./...
	go -C tools/against test -json ./... | count
	files=$(grep -lE '^[A-Z][a-z]*: ' course/labs/*/*.sql)
	for system in sqlite postgres mariadb; do
		labs="course/labs/lost-update course/labs/one-in-stock"
		if [[ $system == sqlite ]]; then labs=; fi
		# shellcheck disable=SC2086
		scripts/against "$system" -generate 50 $files $labs >"$out/$system" 2>&1 &
		jobs+=("$system:$!")
	done
	for job in "${jobs[@]}"; do
		wait "${job#*:}" || status=$?
		cat "$out/${job%:*}"
		if grep -q '^skipped: ' "$out/${job%:*}"; then skip "the comparison with ${job%:*}"; fi
	done
	return "$status"
}

step_wine() {
	collect_less
	if [[ $(uname -sm) == 'Linux x86_64' ]] && need_wine; then scripts/wine smoke; else skip 'Wine is not installed'; fi
}

# One short cell on real etcd and PostgreSQL each: correct data and round-trip counts. The module is linted here, because
# its drivers take a minute to compile.
step_servers() {
	local staticcheck
	tests_need etcd-server postgresql
	collect_less
	staticcheck=$(tool -n staticcheck)
	go -C tools/measure test -json -vet=all ./... | count
	scripts/measure --help >/dev/null
	cd tools/measure || return
	"$staticcheck" ./...
}

# The README's first command is deterministic, has all eight runs and passes its checks.
step_readme() {
	local rows
	go run ./cmd/simulate | tee "$out/first"
	go run ./cmd/simulate >"$out/second"
	diff "$out/first" "$out/second"
	rows=$(grep -cE '^(2pl|to|occ|si) +[0-9,]+/s ' "$out/first" || true)
	if [[ $rows != 8 ]] || ! grep -q 'isolation and data checks passed' "$out/first"; then
		printf 'found %s runs; want 8, with the isolation and data checks passed\n' "$rows"
		return 1
	fi
	printf 'identical output, %s runs\n' "$rows"
}

step_cross-arch() {
	collect_less
	CROSS_ARCH_TIMEOUT=${CROSS_ARCH_TIMEOUT:-2400} scripts/cross-arch # It shares the CPUs with the long tests.
}
