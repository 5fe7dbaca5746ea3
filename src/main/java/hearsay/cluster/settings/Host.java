package hearsay.cluster.settings;

import hearsay.base.concurrent.Scheduler;

/// What a cluster runs on. Hearsay always uses [#SYSTEM], and tests may pass in another.
public record Host(Scheduler scheduler) {
  public static final Host SYSTEM = new Host(Scheduler.SYSTEM);
}
