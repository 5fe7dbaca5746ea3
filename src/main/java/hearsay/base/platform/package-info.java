/// Identifies the operating system that Hearsay runs on.
package hearsay.base.platform;
