package dev.mallard.operations.family.model.trust;

import java.math.BigInteger;
import java.util.Optional;

/**
 * The lasting effects of a remote chain's earlier validator sets on an Inbox.
 *
 * @param raisedCap the longest time for which the Inbox trusts any set, in seconds, if the first
 *     set has raised it above the default
 * @param replacements how often the administrator has replaced the set, or empty if the Inbox does
 *     not count that
 */
public record SetHistory(Optional<BigInteger> raisedCap, Optional<BigInteger> replacements) {}
