package dev.mallard.picsou.internal.wire.identity;

import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.registry.Endpoint;

/**
 * The network address of a validator's node, as announced by that node ([EPOCH-6]).
 *
 * @param writtenMillis the node's wall-clock time when it wrote the contact; a later contact
 *     supersedes an earlier one
 */
public record Contact(ReplicaId replica, Endpoint endpoint, long writtenMillis) {}
