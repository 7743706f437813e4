package dev.mallard.picsou.internal.c3b.ack;

import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StreamId;

/**
 * A destination replica's signed cumulative acknowledgement ([ACK-1]), which any third party can
 * verify ([G-6], [QUACK-2]).
 *
 * @param epoch the epoch of the destination's validator set
 * @param cumulative the cumulative ack number p: the replica holds every bundle up to and including
 *     p
 */
public record SignedAck(StreamId stream, Epoch epoch, long cumulative, Signature signature) {}
