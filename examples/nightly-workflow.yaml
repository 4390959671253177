# A GitHub Actions workflow for the nightly job; see docs/guides/nightly.md. Copy it to .github/workflows,
# and start it once by hand to record the baseline.
name: nightly
on:
  schedule: [{cron: '0 2 * * *'}]
  workflow_dispatch:
    inputs:
      accept: {description: 'Reason to accept the latest results as the baseline'}
concurrency: nightly
jobs:
  nightly:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0} # the report lists new commits
      - uses: actions/setup-go@v7
        with: {go-version-file: go.mod}
      - uses: actions/cache/restore@v6
        id: cache
        with: {path: nightly, key: 'nightly-${{ github.run_id }}-${{ github.run_attempt }}', restore-keys: nightly-}
      - if: github.event_name == 'schedule' && !steps.cache.outputs.cache-matched-key
        run: echo '::error::The cache has no baseline. Start this workflow by hand to record one.' && exit 1
      - if: inputs.accept
        env: {REASON: '${{ inputs.accept }}'}
        run: go run ./scripts/nightly -accept "$REASON"
      - if: '!inputs.accept'
        run: go run ./scripts/nightly
      - if: always()
        run: cat nightly/report.md >> "$GITHUB_STEP_SUMMARY"
      - if: always()
        uses: actions/cache/save@v6 # a key can be saved only once, so a re-run needs its own
        with: {path: nightly, key: 'nightly-${{ github.run_id }}-${{ github.run_attempt }}'}
      - if: always()
        uses: actions/upload-artifact@v7
        with: {name: 'trend-${{ github.run_attempt }}', path: "nightly/trend.html\nnightly/nights/*/report.txt"}
