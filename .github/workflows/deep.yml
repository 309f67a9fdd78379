# Runs all of npm run test:deep once a week, with one job for each suite.
name: Deep tests
on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    outputs:
      suites: ${{ steps.list.outputs.suites }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm ci --ignore-scripts
      # Two commands, because echo would hide a failure of the first.
      - id: list
        run: |
          suites=$(npm run --silent test:deep -- --list)
          echo "suites=$suites" >> "$GITHUB_OUTPUT"

  suite:
    runs-on: ubuntu-latest
    # The longest suite, truth/system, needs about three hours of CPU time.
    timeout-minutes: 240
    needs: list
    strategy:
      fail-fast: false
      # Leaves runners for pull requests.
      max-parallel: 8
      matrix:
        suite: ${{ fromJSON(needs.list.outputs.suites) }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm ci --ignore-scripts
      - run: npm run test:deep -- --exact "$SUITE"
        env:
          SUITE: ${{ matrix.suite }}
