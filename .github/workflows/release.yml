# Builds and smoke-tests the download for each system. A tag such as v1.2.3 also creates a draft
# release; a manual run only uploads the archives.
name: release
on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  image:
    strategy:
      fail-fast: false
      matrix:
        include:
          # On the older Ubuntu, so that the Linux archives are known to run there.
          - {runner: ubuntu-24.04, platform: linux-x86_64}
          # Some releases of JavaFX have no libraries for this platform.
          - {runner: ubuntu-24.04-arm, platform: linux-aarch_64, optional: true}
          - {runner: windows-2025, platform: windows-x86_64}
          - {runner: macos-26-intel, platform: osx-x86_64}
          - {runner: macos-26, platform: osx-aarch_64}
    runs-on: ${{ matrix.runner }}
    continue-on-error: ${{ matrix.optional == true }}
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: '25'
          check-latest: true # the package keeps this JDK, and the runner's own may lack security fixes
          cache: maven
      - run: ./mvnw -B -ntp -Pdist package
      - run: src/deploy/release/pack ${{ matrix.platform }} "$TAG"
        env:
          TAG: ${{ github.ref_type == 'tag' && github.ref_name || '' }}
      - run: src/deploy/release/try target/release/hearsay-*.zip
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: ${{ matrix.platform }}
          path: target/release/hearsay-*
          if-no-files-found: error
          compression-level: 0

  draft:
    if: github.ref_type == 'tag'
    needs: image
    runs-on: ubuntu-26.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          merge-multiple: true
      - run: sha256sum hearsay-* >checksums.txt
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes hearsay-* checksums.txt
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
