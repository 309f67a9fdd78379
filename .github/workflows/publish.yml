# A tag such as v0.1.0 publishes that version to npm and creates a release with the WordPress plugin and source maps.
# Uses npm's trusted publishing, so it needs no secret. One-time setup: docs/developing.md, "Releasing".
name: Publish
on:
  push:
    tags: ['v*']

permissions:
  contents: write
  id-token: write

jobs:
  publish:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          package-manager-cache: false
      - run: npm ci --ignore-scripts
      - name: The tag is the version of the package
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm test
      - run: npm run test:slow
      - run: npm run test:site
      # Before the build, which links the manifest and the WordPress plugin to the repository.
      - run: node tools/release/publishing.mjs "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      # This also builds the files to publish, with their source maps.
      - run: npm run check:build
      - run: npm run size
      # Without scripts, so that the files just checked are published rather than a new build.
      - run: npm publish --ignore-scripts --access public
      - run: gh release create "$GITHUB_REF_NAME" ds-elements-wordpress.zip ds-elements-wordpress-english.zip ds-elements-source-maps.zip --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
