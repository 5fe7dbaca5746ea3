/// A student's answers and progress, and the store that keeps them.
package hearsay.ui.model.work;
