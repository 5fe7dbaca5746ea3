package hearsay.rivals;

/// An engine with its settings. Those of one engine stand together.
enum Contestant {
  HEARSAY("Hearsay", "as it comes", place -> HearsayNode.start(place, false, false)),
  HEARSAY_LOG("Hearsay", "with a log", place -> HearsayNode.start(place, true, false)),
  HEARSAY_MAJORITY(
      "Hearsay", "waits for a majority", place -> HearsayNode.start(place, false, true)),
  HAZELCAST("Hazelcast PNCounter", "as it comes", place -> new HazelcastNode(place, false)),
  HAZELCAST_TUNED("Hazelcast PNCounter", "every 10 ms", place -> new HazelcastNode(place, true)),
  PEKKO(
      "Pekko Distributed Data",
      "as it comes",
      place -> new PekkoNode(place, PekkoNode.Tuning.NONE)),
  PEKKO_GOSSIP(
      "Pekko Distributed Data",
      "every 10 ms",
      place -> new PekkoNode(place, PekkoNode.Tuning.FAST_GOSSIP)),
  PEKKO_TUNED(
      "Pekko Distributed Data",
      "waits for all replicas",
      place -> new PekkoNode(place, PekkoNode.Tuning.WRITE_ALL)),
  JGROUPS("JGroups COUNTER", "as it comes", place -> new JGroupsNode(place, false, true)),
  JGROUPS_TUNED("JGroups COUNTER", "for low latency", place -> new JGroupsNode(place, true, true)),
  JGROUPS_PLATFORM(
      "JGroups COUNTER",
      "for low latency, platform threads",
      place -> new JGroupsNode(place, true, false)),
  JGROUPS_RAFT("jgroups-raft", "log in memory", place -> RaftNode.start(place, false)),
  JGROUPS_RAFT_LOG("jgroups-raft", "log on disk, with fsync", place -> RaftNode.start(place, true));

  private final String engine;
  private final String settings;
  private final Engine.Factory factory;

  Contestant(String engine, String settings, Engine.Factory factory) {
    this.engine = engine;
    this.settings = settings;
    this.factory = factory;
  }

  /// For people.
  String engine() {
    return engine;
  }

  /// For people.
  String settings() {
    return settings;
  }

  boolean supports(Measurement measurement) {
    var isRaft = this == JGROUPS_RAFT || this == JGROUPS_RAFT_LOG;
    return switch (measurement) {
      case VISIBLE, COST, LOSS -> !isRaft;
      case MAJORITY -> this != HAZELCAST && this != HAZELCAST_TUNED;
      case READ, BUSY_READ -> isRaft || this == HEARSAY || this == HEARSAY_LOG;
    };
  }

  Engine start(Place place) throws Exception {
    return factory.start(place);
  }
}
