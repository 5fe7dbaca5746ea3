/// Stories, which are lists of updates and merges. [ModelState] plays a story on a pure rule,
/// [StorySearch] looks for one that shows a wrong value.
package hearsay.verify.rule;
