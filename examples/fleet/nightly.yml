# Copy to .github/workflows. It builds once, searches on eight runners, and reports one result.
# Set the variables IJONGO_STORE (s3://BUCKET/PREFIX), AWS_ROLE and AWS_REGION of the repository.
name: ijongo nightly
on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions: {} # each job asks for its own

concurrency: ijongo-nightly

env:
  STORE: ${{ vars.IJONGO_STORE }}
  IJONGO_JOB: ${{ github.run_id }}

jobs:
  bundle:
    runs-on: ubuntu-latest
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          submodules: recursive
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          check-latest: true # the patch release that the runner has may be older than go.mod requires
      - run: go install github.com/ijongo/ijongo/cmd/ijongo@latest
      - run: ijongo bundle -o bundle -run FuzzCluster ./raft
      - run: tar -cf bundle.tar bundle # artifacts lose file modes
      - uses: actions/upload-artifact@v7
        with:
          name: bundle
          path: bundle.tar

  search:
    needs: bundle
    runs-on: ubuntu-latest
    timeout-minutes: 270
    permissions:
      id-token: write # for the credentials of the store
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: bundle
      - run: tar -xf bundle.tar
      - uses: aws-actions/configure-aws-credentials@v6
        with:
          role-to-assume: ${{ vars.AWS_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
          role-duration-seconds: 18000 # longer than the search; the role must allow it
      - run: bundle/ijongo fuzz -store "$STORE" -shard "$SHARD" -dir campaign -keep-going -time 4h
        env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
      - if: failure() # a store that is full or down does not have them
        uses: actions/upload-artifact@v7
        with:
          name: failures-${{ matrix.shard }}-${{ github.run_attempt }}
          path: |
            campaign/campaign.json
            campaign/failures

  report:
    needs: [bundle, search]
    if: ${{ !cancelled() && needs.bundle.result == 'success' }}
    runs-on: ubuntu-latest
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v7 # for the source in the report
        with:
          persist-credentials: false
          submodules: recursive
      - uses: actions/download-artifact@v8
        with:
          name: bundle
      - run: tar -xf bundle.tar
      - uses: aws-actions/configure-aws-credentials@v6
        with:
          role-to-assume: ${{ vars.AWS_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
      - run: bundle/ijongo cover export -html report.html "$STORE"
      - uses: actions/upload-artifact@v7
        with:
          name: report
          path: report.html
      - run: bundle/ijongo status -markdown "$STORE" >>"$GITHUB_STEP_SUMMARY"
        if: ${{ !cancelled() }}
