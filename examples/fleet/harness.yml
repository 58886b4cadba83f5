# Written by ijongo init -workflow. One job replays the committed scenarios as regression tests.
# The other searches for new failures, and keeps them as an artifact. Each search continues the last.
# In a pull request, which alone has GITHUB_BASE_REF, it answers for each changed block.
name: ijongo-harness
on:
  pull_request:
  push:
    branches: [main, master]
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions: {} # each job asks for its own

concurrency: # the searches of a branch take turns, so that each starts from what the last has found
  group: ijongo-harness-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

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
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # -changed reads the base
          persist-credentials: false
          submodules: recursive
      - name: Choose the latest Go that a go or toolchain line asks for, or else the oldest that ijongo supports
        run: |
          awk -F. -v latest=27000 '
            /^(go |toolchain go)1\./ { v = $2*1000 + $3; if (v > latest) latest = v }
            /^toolchain go1\.[0-9]+\./ { exact[v] = "." ($3+0) } # a replay repeats exactly with this patch release
            END { print "1." int(latest/1000) exact[latest] }' \
            ./go.mod ../go.mod >"$RUNNER_TEMP/.go-version"
      - uses: actions/setup-go@v7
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
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # -changed reads the base
          persist-credentials: false
          submodules: recursive
      - name: Choose the latest Go that a go or toolchain line asks for, or else the oldest that ijongo supports
        run: |
          awk -F. -v latest=27000 '
            /^(go |toolchain go)1\./ { v = $2*1000 + $3; if (v > latest) latest = v }
            /^toolchain go1\.[0-9]+\./ { exact[v] = "." ($3+0) } # a replay repeats exactly with this patch release
            END { print "1." int(latest/1000) exact[latest] }' \
            ./go.mod ../go.mod >"$RUNNER_TEMP/.go-version"
      - uses: actions/setup-go@v7
        with:
          go-version-file: ${{ runner.temp }}/.go-version
          check-latest: true # the patch release that the runner has may be older than go.mod requires
          cache-dependency-path: "harness/go.*"
      - name: Install ijongo
        run: go install github.com/ijongo/ijongo/cmd/ijongo@latest
      - uses: actions/cache/restore@v6
        with:
          path: "harness/**/.ijongo"
          key: ijongo-harness/${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ijongo-harness/
      - uses: actions/cache/restore@v6 # only red runs save this one, so no green run displaces a failure
        with:
          path: "harness/**/.ijongo/*/failures"
          key: ijongo-harness:failures/${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: "ijongo-harness:failures/"
      - run: ijongo fuzz ${GITHUB_BASE_REF:+-changed "origin/$GITHUB_BASE_REF"} -time 10m -markdown ./... >>"$GITHUB_STEP_SUMMARY"
      - if: failure() || cancelled()
        uses: actions/upload-artifact@v7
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
      - if: failure() || cancelled() # also in a pull request, so that a rerun cannot miss the failure
        uses: actions/cache/save@v6
        with:
          path: "harness/**/.ijongo/*/failures"
          key: ijongo-harness:failures/${{ github.run_id }}-${{ github.run_attempt }}
      - name: Bound the size of the campaigns
        if: always()
        run: |
          find . -regex '.*/[.]ijongo/[^/]*/\(build\|stats.jsonl\)' -prune -exec rm -r {} +
          find . -regex '.*/[.]ijongo/.*/\(queue\|coverage/inputs\)' | while read -r dir; do
            find "$dir" -type f -printf '%T@ %p\n' | sort -rn | sed '1,2000d; s/[^ ]* //' | xargs -r -d '\n' rm
          done
      - if: failure() || cancelled() || github.event_name != 'pull_request' # a green pull request spares the cache
        uses: actions/cache/save@v6
        with:
          path: "harness/**/.ijongo"
          key: ijongo-harness/${{ github.run_id }}-${{ github.run_attempt }}
