# Copy to .github/workflows. It looks for races in the tests that a pull request can affect,
# replays the committed scenarios, and aims the fuzz functions at its changes. ./... includes the
# harness modules that ijongo init writes.
name: ijongo
on: pull_request

permissions: {} # each job asks for its own

concurrency:
  group: ijongo-${{ github.ref }}
  cancel-in-progress: true

env:
  BASE: origin/${{ github.base_ref }}

jobs:
  flaky:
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
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          check-latest: true # the patch release that the runner has may be older than go.mod requires
      - run: go install github.com/ijongo/ijongo/cmd/ijongo@latest
      - run: ijongo test -ci -changed "$BASE" ./...

  fuzz:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
          submodules: recursive
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          check-latest: true # the patch release that the runner has may be older than go.mod requires
      - run: go install github.com/ijongo/ijongo/cmd/ijongo@latest
      - run: ijongo fuzz -changed "$BASE" -time 10m -markdown ./... >>"$GITHUB_STEP_SUMMARY"
      - if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: failures-${{ github.run_attempt }} # unpack it in the root of the repository
          path: |
            **/testdata/scenarios
            **/testdata/fuzz
            **/.ijongo/*/campaign.json
            **/.ijongo/*/failures
            **/.ijongo/*/kept
            !**/.ijongo/*/build
          include-hidden-files: true
