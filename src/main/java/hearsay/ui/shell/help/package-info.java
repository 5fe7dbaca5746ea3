/// The help sheet, the command search and shortcut rebinding.
package hearsay.ui.shell.help;
