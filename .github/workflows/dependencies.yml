# Checks for newer dependencies and known vulnerabilities, and runs all of CI with fresh seeds.
name: weekly
on:
  schedule:
    - cron: '17 4 * * 1'
  workflow_dispatch:
    inputs:
      seed:
        description: The first seed, to repeat an earlier run

permissions:
  contents: read

defaults:
  run:
    shell: bash # with pipefail, unlike the default

jobs:
  dependencies:
    runs-on: ubuntu-26.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - name: newer versions
        run: |
          ./mvnw -B -ntp versions:display-property-updates versions:display-plugin-updates |
            sed -n 's/^\[INFO\]   /    /p' | tee -a "$GITHUB_STEP_SUMMARY"
      - run: ./mvnw -B -ntp -Pdist cyclonedx:makeBom
      - name: known vulnerabilities
        uses: google/osv-scanner-action/osv-scanner-action@b063649de1d90608953d3544d68935524358a428 # v2.8.1
        with:
          scan-args: --lockfile=target/bom.json

  whole:
    runs-on: ubuntu-24.04 # 26.04 has no conda
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - name: install Node.js and actionlint
        run: |
          "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/tools" \
            --override-channels --channel conda-forge nodejs=26 actionlint
          echo "$RUNNER_TEMP/tools/bin" >>"$GITHUB_PATH"
      - name: choose the seeds
        env:
          CHOSEN: ${{ inputs.seed }}
        run: |
          seed=${CHOSEN:-$(date +%s)}
          echo "MAVEN_ARGS=-B -ntp -DfirstSeed=$seed -Dseed=$seed" >>"$GITHUB_ENV"
          echo "To repeat a test of this run, add -DfirstSeed=$seed -Dseed=$seed." | tee -a "$GITHUB_STEP_SUMMARY"
      - run: .ci/run --whole
      - run: ./mvnw test -Dtest='RandomPressesTest#randomPressesKeepTheInvariants' -Dsequences=300
        if: ${{ !cancelled() }}
