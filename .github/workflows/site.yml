# Publishes the lectures and the links to the latest release with GitHub Pages.
name: site
on:
  push:
    branches: [main]
  release:
    types: [released]
  workflow_dispatch:

permissions: {}

jobs:
  # By default, Pages accepts only the default branch, and a release's run belongs to its tag.
  renew:
    if: github.event_name == 'release'
    runs-on: ubuntu-26.04
    timeout-minutes: 5
    permissions:
      actions: write
    steps:
      - run: gh workflow run site.yml --ref "$BRANCH"
        env:
          BRANCH: ${{ github.event.repository.default_branch }}
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}

  build:
    if: github.event_name != 'release'
    runs-on: ubuntu-26.04
    timeout-minutes: 20
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - name: find the site's address, and the files of the latest release if there is one
        run: |
          address=$(gh api "repos/$GH_REPO/pages" --jq .html_url)
          echo "ADDRESS=$address" >>"$GITHUB_ENV"
          tag=$(gh release list --json tagName,isLatest --jq '.[] | select(.isLatest) | .tagName')
          if [ -n "$tag" ]; then
            files=$(gh release view "$tag" --json assets --jq '[.assets[].url] | join(" ")')
            echo "FILES=$files" >>"$GITHUB_ENV"
          fi
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
      - run: ./mvnw -B -ntp -Psite verify "-Dsite=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY ${FILES-} --address=$ADDRESS"
      - uses: actions/upload-pages-artifact@184611a949513b20f61dfa428290541c8711cfdf # v5.0.1
        with:
          path: target/pages

  deploy:
    needs: build
    runs-on: ubuntu-26.04
    timeout-minutes: 10
    concurrency: pages
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@368f82528645a54fb793d4d04e342629a3f51346 # v5.0.1
