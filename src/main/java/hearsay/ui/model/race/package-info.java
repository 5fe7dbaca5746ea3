/// Races of gossip in rounds: their results, the count of wins, and *New race*.
package hearsay.ui.model.race;
