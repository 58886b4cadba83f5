# The jobs divide what .ci/run runs on one machine, and add the extended tests and the guides in Docker.
name: ci
on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    name: ${{ matrix.stages }} ${{ matrix.part }}
    runs-on: ubuntu-24.04 # has Chromium and Docker; .ci/run installs the other programs
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - { stages: format vet simulator tests race, part: 1/1 }
          - { stages: pin lint platforms examples std browser, part: 1/1 }
          - { stages: slow, part: 1/4 }
          - { stages: slow, part: 2/4 }
          - { stages: slow, part: 3/4 }
          - { stages: slow, part: 4/4 }
          - { stages: extended, part: 1/4 }
          - { stages: extended, part: 2/4 }
          - { stages: extended, part: 3/4 }
          - { stages: extended, part: 4/4 }
          - { stages: docker, part: 1/1 }
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # a test installs the command from a clone, with the runtime of an earlier commit
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          check-latest: true
          cache: false # cached results would stand in for tests
      # Ubuntu restricts user namespaces, which the tests of the simulated network and of confinement need.
      - name: Allow user namespaces
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # Some tests mount a small disk. Git refuses a repository of another user.
      - name: Give the checkout to root
        run: sudo chown -R root .
      - run: sudo env "PATH=$PATH" PART=${{ matrix.part }} .ci/run ${{ matrix.stages }}
