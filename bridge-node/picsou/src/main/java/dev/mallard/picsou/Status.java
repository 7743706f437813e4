package dev.mallard.picsou;

/**
 * A replica's progress in both directions, for monitoring.
 *
 * @param transmitted the last entry that this replica has transmitted
 * @param quacked see {@link Picsou#quacked}
 * @param delivered the last entry that the receiver has taken, or that is confirmed
 * @param confirmed the last entry that is confirmed as applied
 * @param connectedPeers the number of connected replicas, in both clusters
 * @param waitsFor what holds up the oldest entry of each direction, as text; empty if nothing does.
 *     It can be a second older than the numbers
 */
public record Status(
    long transmitted,
    long quacked,
    long delivered,
    long confirmed,
    int connectedPeers,
    String waitsFor) {}
