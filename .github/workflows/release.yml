name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  full:
    uses: ./.github/workflows/full.yml

  portable:
    uses: ./.github/workflows/stages.yml
    with:
      stages: install portable
      minutes: 120
      artifact: portable

  attach:
    needs: [test, full, portable]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: dist
      - uses: actions/download-artifact@v8
        with:
          name: portable
          path: portable
      - run: mv portable/*.tar.xz portable/*.whl dist
      # A published release may be immutable, so the packages go into a draft.
      - run: gh release create "$TAG" dist/* --draft --verify-tag --title "Ringside $TAG" --notes "" --repo "$GITHUB_REPOSITORY"
        env:
          GH_TOKEN: ${{ github.token }}
          TAG: ${{ github.ref_name }}

  # A preview, or a patch for an older version, must not replace the page that a class uses.
  newest:
    needs: attach
    runs-on: ubuntu-24.04
    outputs:
      tag: ${{ steps.tags.outputs.newest }}
    steps:
      - id: tags
        run: |
          tags=$(gh api --paginate "repos/$GITHUB_REPOSITORY/tags" --jq '.[].name')
          echo "newest=$(echo "$tags" | grep -xE 'v[0-9]+\.[0-9]+\.[0-9]+' | sort -V | tail -n 1)" >>"$GITHUB_OUTPUT"
        env:
          GH_TOKEN: ${{ github.token }}

  # Needs "GitHub Actions" as the source in the repository's Pages settings, and a rule in the environment
  # github-pages that allows the tags v*.
  playground:
    needs: newest
    if: needs.newest.outputs.tag == github.ref_name
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: dist
      - run: install -D -m 644 dist/playground.html site/index.html
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - id: deployment
        uses: actions/deploy-pages@v5
