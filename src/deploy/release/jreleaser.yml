# Publishes a release to Homebrew, winget, Flatpak, SDKMAN and JBang.
# Put the archives in target/release, and set JRELEASER_GITHUB_TOKEN,
# JRELEASER_SDKMAN_CONSUMER_KEY and JRELEASER_SDKMAN_CONSUMER_TOKEN. Then run:
#   mvn -Prelease jreleaser:config                          show the resolved configuration
#   mvn -Prelease jreleaser:package -Djreleaser.dry.run     preview the packages in target/jreleaser
#   mvn -Prelease jreleaser:publish
# Hearsay has no public address yet. Set the owner below; all URLs are derived from it.
release:
  github:
    owner: nobody-yet
    name: hearsay
    # The release workflow runs on an existing tag and creates the release.
    skipRelease: true
    skipTag: true

project:
  name: hearsay
  description: Interactive lab for teaching eventual consistency
  longDescription: >
    Hearsay teaches gossip, CRDTs, logical clocks and quorums on real TCP nodes.
    Partition the network, crash nodes or drop messages, and watch the replicas
    diverge and converge.
  authors: [The Hearsay authors]
  license: Apache-2.0
  inceptionYear: '2026'
  stereotype: DESKTOP
  screenshots:
    - url: 'https://{{repoHost}}/{{repoOwner}}/{{repoName}}/raw/{{tagName}}/assets/pictures/explore.png'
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
    # Includes a Java runtime.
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
      # JavaFX requires X11. Classroom mode requires network access.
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
