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
    runs-on: ubuntu-24.04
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
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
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
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: target/pages

  deploy:
    needs: build
    runs-on: ubuntu-24.04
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
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
