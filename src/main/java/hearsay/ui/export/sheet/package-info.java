/// Printable sheets of practice problems.
package hearsay.ui.export.sheet;
