# How a release reaches Homebrew, winget, Flatpak, SDKMAN and JBang, for JReleaser.
# After a release, with its archives in
# target/release and a token in JRELEASER_GITHUB_TOKEN, and for SDKMAN in JRELEASER_SDKMAN_CONSUMER_KEY and _TOKEN:
#   mvn -Prelease jreleaser:config                          what it understands of this
#   mvn -Prelease jreleaser:package -Djreleaser.dry.run     what it would hand on, in target/jreleaser
#   mvn -Prelease jreleaser:publish
# Hearsay has no public address yet. The owner here is the only place that waits for one; all other
# addresses follow from it.
release:
  github:
    owner: nobody-yet
    name: hearsay
    # The workflow "release" has made both.
    skipRelease: true
    skipTag: true

project:
  name: hearsay
  description: A laboratory for eventual consistency
  longDescription: >
    Nodes count clicks together and tell each other what they heard. Cut a link, crash a node, lose
    messages, and see who knows what, why they differ, and how they agree again.
  authors: [The Hearsay authors]
  license: Apache-2.0
  inceptionYear: '2026'
  stereotype: DESKTOP
  screenshots:
    - url: 'https://{{repoHost}}/{{repoOwner}}/{{repoName}}/raw/{{tagName}}/assets/pictures/in-flight.png'
      primary: true
  icons:
    - url: 'https://{{repoHost}}/{{repoOwner}}/{{repoName}}/raw/{{tagName}}/src/deploy/debian/hearsay.svg'
      width: 128
      height: 128
      primary: true
  links:
    homepage: 'https://{{repoHost}}/{{repoOwner}}/{{repoName}}'

distributions:
  hearsay:
    # With its own Java: nothing else must be there.
    type: BINARY
    executable: {name: hearsay, windowsExtension: exe}
    artifacts:
      - {path: 'target/release/hearsay-{{projectVersion}}-linux-x86_64.zip', platform: linux-x86_64}
      - {path: 'target/release/hearsay-{{projectVersion}}-linux-aarch_64.zip', platform: linux-aarch_64}
      - {path: 'target/release/hearsay-{{projectVersion}}-osx-x86_64.zip', platform: osx-x86_64}
      - {path: 'target/release/hearsay-{{projectVersion}}-osx-aarch_64.zip', platform: osx-aarch_64}
      - {path: 'target/release/hearsay-{{projectVersion}}-windows-x86_64.zip', platform: windows-x86_64}
    brew: {active: RELEASE, multiPlatform: true}
    winget:
      active: RELEASE
      package: {identifier: Hearsay.Hearsay, name: Hearsay}
      publisher: {name: The Hearsay authors}
      templateDirectory: src/deploy/release/winget
    sdkman: {active: RELEASE}
    flatpak:
      active: RELEASE
      componentId: arpa.home.hearsay
      developerName: The Hearsay authors
      categories: [Education, ComputerScience]
      templateDirectory: src/deploy/release/flatpak
      runtime: FREEDESKTOP
      runtimeVersion: '25.08'
      # JavaFX knows no Wayland; the network is for a class of laptops.
      finishArgs: [--socket=x11, --share=ipc, --device=dri, --share=network, --filesystem=xdg-documents]
  hearsay-jar:
    type: SINGLE_JAR
    executable: {name: hearsay}
    java: {artifactId: hearsay, mainClass: hearsay.cli.Main, version: '25'}
    artifacts:
      - path: 'target/hearsay-{{projectVersion}}.jar'
    # JBang takes the jar from a Maven repository, where it must be published first. Its class is named
    # after the alias, and must not hide our package.
    jbang: {active: RELEASE, alias: hearsay-lab}
