/// Link faults and network partitions. Start with [LinkEditor].
package hearsay.cluster.link;
