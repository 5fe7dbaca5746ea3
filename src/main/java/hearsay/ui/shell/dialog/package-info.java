/// The Preferences, About and Glossary windows.
package hearsay.ui.shell.dialog;
