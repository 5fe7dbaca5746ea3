/// The tokeniser shared by commands and lesson expressions. Start with [TokenStream].
package hearsay.story.syntax;
