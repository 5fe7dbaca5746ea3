package hearsay.verify.rule;

import hearsay.engine.crdt.Operation;

/// An update as the story made it, which does not depend on any rule.
///
/// @param id a small number that no other update of the story has
/// @param seen the updates that the writer had seen
record PastUpdate(int id, Operation operation, UpdateIds seen) {}
