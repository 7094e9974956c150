name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        job: [quick, labs, 1/6, 2/6, 3/6, 4/6, 5/6, 6/6]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - uses: actions/setup-go@v7
        with:
          go-version-file: exercises/project/go/start/go.mod
          cache: false
      - uses: actions/setup-python@v7
        with:
          python-version: '3.15'
      - run: bash .ci/run ${{ matrix.job }}
        env:
          REPORTS: ${{ runner.temp }}/reports
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: report-${{ strategy.job-index }}
          path: ${{ runner.temp }}/reports

  # The one check to require. It fails if a job failed, a report is missing, or a test ran in no job.
  ci:
    needs: test
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          path: reports
          merge-multiple: true
      - run: node .ci/countTests.mjs reports/{quick,labs,rest-{1..6}}.json
      - if: ${{ needs.test.result != 'success' }}
        run: exit 1
