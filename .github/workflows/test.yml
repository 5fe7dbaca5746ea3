# Runs the README's two commands and its demo on Linux, Windows and macOS, and the tests on newer JDKs.
name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  verify:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-26.04, windows-2025, macos-26, xcode-27] # xcode-27 runs macOS 27
        java: ['25']
        include:
          - {runner: ubuntu-26.04, java: '26'}
          - {runner: ubuntu-26.04, java: '27'}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: ./mvnw -B -Plint
        if: matrix.java == '25'
      - run: ./mvnw -B verify

  # A teacher's first start: the README's demo, with an accent in the folder's name.
  demo:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-26.04, windows-2025, macos-26, xcode-27] # xcode-27 runs macOS 27
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 25
    env:
      FOLDER: Jürgen Öz
      MAVEN_ARGS: -B -ntp
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          path: ${{ env.FOLDER }}
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: '25'
      - name: play the demo on a virtual screen
        if: runner.os == 'Linux'
        working-directory: ${{ env.FOLDER }}
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq --no-install-recommends xvfb openbox libgtk-3-0t64 libgl1 libxtst6 libxxf86vm1
          xvfb-run --server-args='-screen 0 1366x768x24' sh -c 'openbox & java .ci/FirstDemo.java'
      - name: play the demo
        if: runner.os != 'Linux'
        working-directory: ${{ env.FOLDER }}
        run: java .ci/FirstDemo.java
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: ${{ !cancelled() }}
        with:
          name: demo-${{ matrix.runner }}
          path: ${{ env.FOLDER }}/target/demo
