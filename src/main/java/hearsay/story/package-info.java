/// The notation of steps, and stories, which hold a whole run as text. Start with [Story].
package hearsay.story;
