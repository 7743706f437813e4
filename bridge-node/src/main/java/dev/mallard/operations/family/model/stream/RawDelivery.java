package dev.mallard.operations.family.model.stream;

/**
 * A delivery as its chain has recorded it, with the signatures of its certificate.
 *
 * @param transaction its id, in the chain's notation
 * @param data in hex: the call data on an EVM chain, and the whole msgpack block on Algorand
 */
public record RawDelivery(long block, String transaction, String data) {}
