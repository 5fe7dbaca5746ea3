/// What the window is doing, and the one way to change that without losing work.
package hearsay.ui.model.mode;
