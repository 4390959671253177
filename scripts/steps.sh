# The steps of scripts/check, .ci/run and scripts/check-all; see runner.sh.
# Each step installs what it needs where it can, and depends on no other step. A test that lacks a program is skipped.
# shellcheck shell=bash disable=SC2034,SC2154 # runner.sh reads the lists, and sets out.

lint_steps='format vet staticcheck lint tidy generated'
ci_steps="$lint_steps shellcheck javascript libraries tests slow race readme"
all_steps="$ci_steps servers databases wine cross-arch manual studies long-commands long-web long-protocols long-model"

# Less garbage collection makes the compiler, the linters and most simulations faster.
export GOGC=400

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
	local module
	for module in . tools tools/against tools/measure; do go -C "$module" vet -tags slow,long ./...; done
}

step_staticcheck() {
	local module staticcheck
	staticcheck=$(tool -n staticcheck)
	for module in . tools tools/measure; do (cd "$module" && GOMEMLIMIT=3GiB "$staticcheck" -tags slow,long ./...); done
}

# The project's own rules, and the tests of the tools. They read files outside their module, which the test cache ignores.
step_lint() {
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
step_tests() { env -u GOGC go test ./... -json | count; }

# files_with REGEXP PATHSPEC... prints the files of the main module that have a matching line.
files_with() { git grep --untracked -lE "$1" -- "${@:2}" ':!tools' ':!examples' ':!*/testdata/*'; }

# packages_of prints the packages of the files that it reads, if they have tests under the build tag of its argument.
packages_of() {
	sed 's|^|./|; s|/[^/]*$||' | sort -u |
		xargs go list -e -find -tags "${1-}" -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}'
}

# tests_with REGEXP PATHSPEC... prints a pattern for go test -run, of the tests that have a matching line.
tests_with() {
	printf '^(%s)$' "$(git grep --untracked --show-function -hE "$1" -- "${@:2}" |
		sed -nE 's/^func ((Test|Fuzz|Example)[[:alnum:]_]*)\(.*/\1/p' | sort -u | paste -sd'|' -)"
}

# test_packages FLAGS... tests the packages that it reads. It runs one more of them than there are CPUs, because many
# tests wait for browsers, servers or timers.
test_packages() { xargs go test -json -p $(($(getconf _NPROCESSORS_ONLN) + 1)) -timeout 40m "$@" | count; }

# need_interpreters installs the browser, compilers and interpreters that the slow and the long tests use.
need_interpreters() {
	tests_need chromium chromium-driver iproute2 python3 default-jdk-headless g++
	if installed npm; then scripts/check-js --install; fi # for the accessibility audits
	need_pythons
}

step_slow() {
	local files
	need_interpreters
	files=$(files_with '^//go:build .*slow' '*_test.go')
	# shellcheck disable=SC2086
	packages_of slow <<<"$files" | test_packages -tags slow -run "$(tests_with '^func ' $files)"
}

# The longest tests of the command are parts of their own.
readonly manual='^TestDocumentedExperiments$' studies='^TestAnswersOfStudies$|^TestDistanceAtPublishedLoad$'
step_manual() { need_interpreters; test_packages -tags long -run "$manual" <<<./cmd/simulate/cli; }
step_studies() { test_packages -tags long -run "$studies" <<<./cmd/simulate/cli; }

# long PATHSPEC... tests the packages that have long tests, or default tests of which package suite takes a sample.
long() {
	need_interpreters
	files_with '^//go:build .*long|"interleave/internal/testutil/suite"' "$@" | packages_of long |
		test_packages -tags long -skip "$manual|$studies"
}

step_long-commands() { long cmd/simulate; }
step_long-web() { tests_need firefox-esr; long cmd ':!cmd/simulate'; }
step_long-protocols() { long txnproto experiments/prototest; }
step_long-model() { long '*.go' ':!cmd' ':!txnproto' ':!experiments/prototest'; }

# The default tests of the packages that start a goroutine or synchronize with one. A lazy value, as of sync.OnceValue, is
# no sign of that. The race detector makes a simulation ten times slower, so in the packages that mostly simulate, it gets
# only the tests that are concurrent themselves, or that start processes or parallel jobs.
step_race() {
	local concurrent='(^|[{;])[[:space:]]*go [[:alnum:]_.]*[([]|\.AfterFunc\(|sync\.(Cond|Map|Mutex|RWMutex|WaitGroup)|"(sync/atomic|testing/synctest)"$'
	local parallel='atomic\.[A-Z]|start\(t,|--jobs(", "| )[2-9]|NewWorker|searchWith\(' large=(':(glob)'{sim,sim/fuzz/fuzzer,cmd/simulate/cli}'/*.go')
	if ! need gcc libc6-dev; then skip 'the race detector needs a C compiler' && return; fi
	export CGO_ENABLED=1 GORACE=atexit_sleep_ms=0 # By default, every process sleeps for a second before it exits.
	files_with "$concurrent" '*.go' ':!*_test.go' "${large[@]/glob/glob,exclude}" | packages_of | test_packages -race
	files_with . "${large[@]}" | packages_of | test_packages -race -run "$(tests_with "$concurrent|$parallel" "${large[@]}")"
}

# Fixed-seed random scripts and the labs give the same results on real databases, or differ for a named reason.
step_databases() {
	local files labs system job jobs=() status=0
	need postgresql mariadb-server || true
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
	if [[ $(uname -sm) == 'Linux x86_64' ]] && need_wine; then scripts/wine smoke; else skip 'Wine is not installed'; fi
}

# One short cell on real etcd and PostgreSQL each: correct data and round-trip counts.
step_servers() {
	tests_need etcd-server postgresql
	go -C tools/measure test -json ./... | count
	scripts/measure --help >/dev/null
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

step_cross-arch() { scripts/cross-arch; }
