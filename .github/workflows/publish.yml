# A tag such as v0.1.0 publishes that version to npm, and makes a release with the plugin for WordPress. Needs one secret:
# NPM_TOKEN, a token of npm that may publish.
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
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm ci --ignore-scripts
      - name: The tag is the version of the package
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm test
      - run: node tools/release/publishing.mjs "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - run: |
          npm config set "$(npm config get registry | sed 's/^https://'):_authToken" "$NPM_TOKEN"
          npm publish --provenance --access public
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
      - run: gh release create "$GITHUB_REF_NAME" ds-elements-wordpress.zip --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
