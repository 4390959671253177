# Sourced by the scripts beside it: named, timed steps, the pinned tools and the installation of programs.
# shellcheck shell=bash

set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# A run started from a hook carries git's variables, which would point the git
# and go commands elsewhere.
unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE

step_times=()

# attempt NAME COMMAND... runs the command up to its first failure, and sets step_status and step_seconds.
# Do not call it in a condition, where bash ignores failures.
attempt() {
	local begun=$SECONDS
	printf '== %s\n' "$1"
	set +e
	(
		set -e
		"${@:2}"
	)
	step_status=$?
	set -e
	step_seconds=$((SECONDS - begun))
}

# step NAME COMMAND... runs the command, and ends the script when it fails.
step() {
	attempt "$@"
	step_times+=("$(printf '%6d s  %s' "$step_seconds" "$1")")
	if ((step_status != 0)); then
		print_times
		printf '%s: FAILED at step "%s" (exit status %d)\n' "$(basename "$0")" "$1" "$step_status" >&2
		exit 1
	fi
}

print_times() {
	printf '== time\n'
	printf '%s\n' "${step_times[@]}"
}

# tool NAME ARGS... runs a tool pinned in tools/go.mod; the go command builds it
# once and keeps it in its cache.
tool() { go tool -modfile=tools/go.mod "$@"; }

# count FLAGS... summarizes the output of go test -json, and adds it to the file CHECK_TOTALS, if that is set.
count() { go run ./scripts/testcount ${CHECK_TOTALS:+-totals "$CHECK_TOTALS"} "$@"; }

# skip REASON reports a check that cannot run here, and counts it like a skipped test.
skip() {
	printf 'skipped: %s\n' "$1"
	printf '0 0 1\n' >>"${CHECK_TOTALS:-/dev/null}"
}

# installed PACKAGE succeeds if this machine has the program for which we need that package of Debian.
installed() {
	case $1 in
	binutils-mingw-w64-x86-64) command -v x86_64-w64-mingw32-ld ;;
	chromium-driver) command -v chromedriver ;;
	default-jdk-headless) command -v javac ;;
	etcd-server) command -v etcd ;;
	gcc | libc6-dev) command -v "$(go env CC)" ;;
	iproute2) command -v ip ;;
	mariadb-server) command -v mariadbd || command -v /usr/sbin/mariadbd ;;
	postgresql) command -v initdb || compgen -G '/usr/lib/postgresql/*/bin/initdb' ;;
	qemu-user-static) command -v qemu-aarch64-static ;;
	wine64) command -v wine ;;
	*) command -v "$1" ;;
	esac >/dev/null
}

# need PACKAGE... installs those of Debian's packages that are missing. If it cannot, it says how to, and fails.
need() {
	local package log missing=()
	for package; do
		if ! installed "$package"; then missing+=("$package"); fi
	done
	if ((${#missing[@]} == 0)); then return 0; fi
	if [[ $(id -u) != 0 || ! -f /etc/debian_version ]]; then
		printf 'missing programs. On Debian: sudo apt-get install --no-install-recommends %s\n' "${missing[*]}" >&2
		return 1
	fi
	printf 'installing %s\n' "${missing[*]}" >&2
	# The lock is for steps that run at the same time.
	if ! log=$(DEBIAN_FRONTEND=noninteractive flock /etc/debian_version \
		sh -c 'apt-get update -qq && apt-get install -y -qq --no-install-recommends "$@"' sh "${missing[@]}" 2>&1); then
		tail -n 5 <<<"$log" >&2
		return 1
	fi
}

# require_node fails unless the Node.js on the PATH is one that the project supports.
require_node() {
	local version
	version=$(node --version 2>/dev/null) || version=missing
	if [[ $version =~ ^v([0-9]+) ]] && ((BASH_REMATCH[1] >= 26)); then return 0; fi
	printf '%s: Node.js is %s: want version 26 or later\n' "$0" "$version" >&2
	return 2
}

need_wine() { need wine wine64 binutils-mingw-w64-x86-64; }

# need_pythons puts the oldest and the newest supported Python on the PATH, as python3.9 and python3.14. Debian has only one
# version, so micromamba installs those that are missing, in the user's cache directory. Without it, their tests are skipped.
need_pythons() {
	local version cache=${XDG_CACHE_HOME:-$HOME/.cache}/interleave
	mkdir -p "$cache/pythons"
	PATH=$cache/pythons:$PATH
	for version in 3.9 3.14; do
		if "python$version" -c '' 2>/dev/null || ! installed micromamba; then continue; fi
		rm -rf "$cache/python-$version"
		if micromamba create --yes --quiet --prefix "$cache/python-$version" --channel conda-forge "python=$version"; then
			ln -sf "$cache/python-$version/bin/python$version" "$cache/pythons/"
			hash -r
		fi
	done
}
