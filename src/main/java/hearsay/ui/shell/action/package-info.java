/// The action model behind the menus, toolbar, command palette, shortcuts and help sheet.
package hearsay.ui.shell.action;
