/// A run's events, messages and logical times. The space–time diagram draws them, and lessons and
/// the command line count them. Start with [DiagramEvent].
package hearsay.journal.spacetime;
