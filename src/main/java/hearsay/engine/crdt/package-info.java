/// The replicated data types as immutable values: [PnCounter], a CRDT whose merge is a lattice
/// join, [VersionedCounter], which shows how updates get lost, and [CartState], a shopping cart.
/// This package uses no I/O, clocks, threads or randomness. Start reading at [ReplicaState].
package hearsay.engine.crdt;
