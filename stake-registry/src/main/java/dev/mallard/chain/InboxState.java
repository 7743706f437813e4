package dev.mallard.chain;

import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;

/**
 * The state of one stream in the destination's Inbox at one block ([DLV-1], [GC-3]).
 *
 * @param count the number of accepted entries, whether executed, failed or expired
 * @param sequence the number of the last accepted bundle
 * @param epoch the epoch of the source's validator set that is in force
 */
public record InboxState(BlockRef at, long count, long sequence, Epoch epoch, Hash32 acc) {}
