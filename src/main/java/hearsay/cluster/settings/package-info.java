/// Cluster configuration and engine features. Also contains the lock and errors used by commands.
package hearsay.cluster.settings;
