package hearsay.engine.net.discovery;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/// Cache of parsed peer lists, shared so that a process parses each list only once. Thread-safe.
final class ListingCache {
  /// The number of peer list versions to cache. Clients may read different versions at once.
  private static final int CAPACITY = 8;

  private final SequencedMap<Key, PeerListing> listings = new LinkedHashMap<>();

  record Key(String server, String tag) {}

  synchronized Optional<PeerListing> find(Key key) {
    return Optional.ofNullable(listings.get(key));
  }

  synchronized void keep(Key key, PeerListing listing) {
    listings.put(key, listing);
    if (listings.size() > CAPACITY) {
      listings.pollFirstEntry();
    }
  }
}
