# This workflow has been checked with actionlint, but has not yet run on GitHub.
name: Checks

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # The README's test command, for a user who has only Go.
  tests:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
      - run: go test ./...

  # The scripts install Debian's packages, for which they must be root. Some tests create network namespaces and mounts.
  scripts:
    runs-on: ubuntu-latest
    container:
      image: golang:1.27-bookworm
      options: --privileged --init --shm-size 2g
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: apt-get update && apt-get install -y --no-install-recommends python3-venv
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/cache@v6
        with:
          path: |
            /go/pkg/mod
            ~/.cache/go-build
            ~/.cache/staticcheck
          key: scripts-${{ hashFiles('**/go.sum') }}
      - if: github.event_name == 'push' || github.event_name == 'pull_request'
        run: .ci/run
      - if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: scripts/check-all --all
