package dev.mallard.chain;

import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import org.apache.tuweni.bytes.Bytes;

/**
 * A validator's signed attestation about an outgoing stream, in the form that its own chain can
 * check for misbehaviour ([CERT-1]).
 *
 * @param sequence the bundle's number
 * @param count the number of entries in the stream, up to and including this bundle
 * @param acc the accumulator after those entries
 * @param header the hash of the bundle's header
 * @param signature the compact 64-byte signature (EIP-2098)
 */
public record SignedStatement(
    StreamId stream,
    Epoch epoch,
    long sequence,
    long count,
    Hash32 acc,
    Hash32 header,
    Bytes signature) {}
