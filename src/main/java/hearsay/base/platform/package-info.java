/// What depends on the operating system and the processor that Hearsay runs on.
package hearsay.base.platform;
