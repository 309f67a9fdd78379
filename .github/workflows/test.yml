name: Test
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-latest, node: 20 }
          - { os: ubuntu-latest, node: 24 }
          - { os: macos-latest, node: 24 }
          - { os: windows-latest, node: 24 }
    # A space and a non-ASCII letter catch tools that confuse paths with URLs.
    defaults:
      run:
        working-directory: My Projects/dé
    steps:
      - uses: actions/checkout@v7
        with:
          path: My Projects/dé
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
          cache: npm
          cache-dependency-path: My Projects/dé/package-lock.json
      - run: npm ci
      - run: npm test
      - run: npm run build
      - run: npm run test:slow
      - run: npm run test:site

  package:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm ci --ignore-scripts
      - run: npm run check:build
      - run: npm run size
      - run: npm run check:install

  # Debian's packages, as in docs/developing.md.
  engines:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: node:24-bookworm
      # The browsers need more shared memory than a container's default.
      options: --shm-size=2g
    strategy:
      fail-fast: false
      matrix:
        include:
          - { engine: firefox, packages: firefox-esr libgl1 libegl1 libpci3 }
          - { engine: webkit, packages: webkit2gtk-driver openbox xsettingsd }
    steps:
      - uses: actions/checkout@v7
      - run: apt-get update && apt-get install --yes xvfb fonts-liberation ${{ matrix.packages }}
      - run: npm ci --ignore-scripts
      - run: npm run test:${{ matrix.engine }}
      - run: npm run build && npm run test:${{ matrix.engine }} -- --built golden-cdn

  # npm test leaves out this check, because it needs tools that npm does not install.
  exports:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    env:
      PYTHON: .cache/python/bin/python
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm ci --ignore-scripts
      - run: sudo apt-get update && sudo apt-get install --yes prometheus && promtool --version
      - run: python3 -m venv .cache/python && .cache/python/bin/pip install opentelemetry-proto
      - run: npm run test:tools

  # The WordPress and Jekyll packages are Debian's, hence the container.
  hosts:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container: node:24-bookworm
    defaults:
      run:
        shell: bash -el {0}
    steps:
      - uses: actions/checkout@v7
      - run: >
          apt-get update && apt-get install --yes --no-install-recommends chromium fonts-liberation wordpress wordpress-theme-twentytwentythree php-cli php-mysql mariadb-server-core jekyll jekyll-theme-minima
      - uses: mamba-org/setup-micromamba@v2
        with:
          environment-name: hosts
          create-args: -c conda-forge hugo mdbook mkdocs-material quarto
      - run: npm ci --ignore-scripts
      - run: npm run check:hosts

  # More fault schedules than the three tiers have time for.
  deep:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm ci --ignore-scripts
      - run: npm run test:deep -- --seeds 1-40 --events 2500 swarms

  # Every case of the tests that otherwise take a sample.
  every-case:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm ci --ignore-scripts
      - run: npm run test:deep -- combinations
