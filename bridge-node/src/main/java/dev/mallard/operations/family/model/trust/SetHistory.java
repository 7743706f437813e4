package dev.mallard.operations.family.model.trust;

import java.math.BigInteger;
import java.util.Optional;

/**
 * The lasting effects of a chain's earlier validator sets on an Inbox.
 *
 * @param raisedCap the cap on trusting periods in seconds, if the first set raised it
 * @param replacements how often the set was replaced, or empty if the Inbox does not count
 */
public record SetHistory(Optional<BigInteger> raisedCap, Optional<BigInteger> replacements) {}
