/// Narrates carts and their merges.
package hearsay.ui.model.narration.cart;
