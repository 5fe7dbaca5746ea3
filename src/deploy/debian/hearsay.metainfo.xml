<?xml version="1.0" encoding="UTF-8"?>
<!-- Hearsay has no domain, so the ID uses the reserved home.arpa. -->
<component type="desktop-application">
  <id>arpa.home.hearsay</id>
  <name>Hearsay</name>
  <summary>Interactive lab for teaching eventual consistency</summary>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>Apache-2.0</project_license>
  <description>
    <p>
      Hearsay teaches gossip, CRDTs, logical clocks and quorums on real TCP nodes.
      Partition the network, crash nodes or drop messages, and watch the replicas
      diverge and converge.
    </p>
    <p>It includes guided lessons for lectures and self-study.</p>
  </description>
  <launchable type="desktop-id">hearsay.desktop</launchable>
  <provides>
    <binary>hearsay</binary>
    <mediatype>application/x-hearsay-session</mediatype>
    <mediatype>application/x-hearsay-story</mediatype>
  </provides>
  <content_rating type="oars-1.1"/>
</component>
