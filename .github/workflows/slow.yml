name: Slow suites

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  slow:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        include:
          # These four draw their seeds from the date, and print them.
          - run: 'test:slow -- reference rounds'
          - run: 'test:slow -- simulateLaws inspect'
          - { run: 'test:slow -- released', shard: 1/2 }
          - { run: 'test:slow -- released', shard: 2/2 }
          - run: 'test:slow -- project shards'
          - run: 'test:slow -- programStores problems listedSteps otherLabels'
          - { run: 'test:slow -- mutation', shard: 1/2 }
          - { run: 'test:slow -- mutation', shard: 2/2 }
          - { run: 'test:slow -- exercises', shard: 1/2 }
          - { run: 'test:slow -- exercises', shard: 2/2 }
          - { run: 'test:slow -- browser lessonCells gitUrl', install: chromium firefox }
          # Every other slow suite, so that a new one needs no entry here.
          - run: 'test:hostile -- --exclude "**/slow/{reference,rounds,simulateLaws,inspect,released*,project,shards,programStores,problems,listedSteps,otherLabels,mutation,exercises,browser,lessonCells,gitUrl}.slow.ts"'
            install: chromium
          - run: 'test:all -- protocols/duplicates'
          - run: 'test:nodes'
          - run: 'bench -- --bugs'
    steps:
      - uses: actions/checkout@v7
        with:
          # The released solutions, stores and protocols are read from the history.
          fetch-depth: 0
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
      - run: bash .ci/install ${{ matrix.install }}
      - run: npm run ${{ matrix.run }}
        env:
          SHARD: ${{ matrix.shard }}
          STATES: 50000
