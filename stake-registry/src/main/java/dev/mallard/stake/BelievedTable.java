package dev.mallard.stake;

import java.util.Optional;

/**
 * The trusted validator set: the remote validators whose signatures an Inbox currently accepts.
 *
 * @param start the validator set, and the next bundle that it certifies
 * @param untilMillis the end of the trusting period ([EPOCH-5]), in milliseconds since 1970; empty
 *     if the set never expires
 */
public record BelievedTable(EpochStart start, Optional<Long> untilMillis) {}
