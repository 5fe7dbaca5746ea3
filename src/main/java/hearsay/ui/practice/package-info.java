/// The screen on which a student solves practice problems.
package hearsay.ui.practice;
