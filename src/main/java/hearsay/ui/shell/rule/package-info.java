/// The strip that shows the verdict on the user's rule file.
package hearsay.ui.shell.rule;
