/// The sides of a partition: which nodes reach each other, and the letters and order of the sides.
package hearsay.journal.sides;
