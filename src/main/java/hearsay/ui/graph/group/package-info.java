/// The picture of the sides of a network partition. Start with [SidesPicture].
package hearsay.ui.graph.group;
