package dev.mallard.picsou.internal.c3b.schedule;

/**
 * The sender and receiver of one transmission of a bundle.
 *
 * @param sender the sender's index in the source's validator set
 * @param receiver the receiver's index in the destination's validator set
 */
public record SendPair(int sender, int receiver) {}
