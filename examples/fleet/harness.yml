# Written by ijongo init -workflow. One job replays the committed scenarios as regression tests.
# The other searches for new failures, and keeps them as an artifact.
name: ijongo-harness
on:
  pull_request:
  push:
    branches: [main, master]
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions: {} # each job asks for its own

concurrency:
  group: ijongo-harness-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    working-directory: "harness"

jobs:
  replay:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # a scenario that was found with -changed names a commit
          persist-credentials: false
      - name: Choose the latest Go that a go or toolchain line asks for, or else the oldest that ijongo supports
        run: |
          awk -F. -v minor=26 '/^(go |toolchain go)1\./ && $2+0 > minor { minor = $2+0 } END { print "1." minor }' \
            ./go.mod ../go.mod >"$RUNNER_TEMP/.go-version"
      - uses: actions/setup-go@v6
        with:
          go-version-file: ${{ runner.temp }}/.go-version
          check-latest: true # the patch release that the runner has may be older than go.mod requires
          cache-dependency-path: "harness/go.*"
      - name: Install ijongo
        run: go install github.com/ijongo/ijongo/cmd/ijongo@latest
      - run: ijongo test ./...

  search:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # a scenario that was found with -changed names a commit
          persist-credentials: false
      - name: Choose the latest Go that a go or toolchain line asks for, or else the oldest that ijongo supports
        run: |
          awk -F. -v minor=26 '/^(go |toolchain go)1\./ && $2+0 > minor { minor = $2+0 } END { print "1." minor }' \
            ./go.mod ../go.mod >"$RUNNER_TEMP/.go-version"
      - uses: actions/setup-go@v6
        with:
          go-version-file: ${{ runner.temp }}/.go-version
          check-latest: true # the patch release that the runner has may be older than go.mod requires
          cache-dependency-path: "harness/go.*"
      - name: Install ijongo
        run: go install github.com/ijongo/ijongo/cmd/ijongo@latest
      - run: ijongo fuzz -time 10m -markdown ./... >>"$GITHUB_STEP_SUMMARY"
      - if: failure() || cancelled()
        uses: actions/upload-artifact@v6
        with:
          name: failures-${{ github.run_attempt }} # unpack it in harness
          path: |
            harness/**/testdata/scenarios
            harness/**/testdata/fuzz
            harness/**/.ijongo/*/campaign.json
            harness/**/.ijongo/*/failures
            harness/**/.ijongo/*/kept
            !harness/**/.ijongo/*/build
          include-hidden-files: true
