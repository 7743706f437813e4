package dev.mallard.guide;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * What something would cost now, and what it would meet.
 *
 * @param price empty if it would be refused; a warning says why
 * @param arrives the token that the recipient gets, by its address there; empty for messages
 * @param balance what the sender has of the token
 * @param allowance what the bridge may take of it; empty if it needs no leave
 * @param balanceThere what the recipient, or else the sender, has of it on the other chain
 */
public record Quote(
    Optional<Price> price,
    Optional<BridgeAddress> arrives,
    Optional<BigInteger> balance,
    Optional<BigInteger> allowance,
    Optional<BigInteger> balanceThere,
    List<Warning> warnings) {
  public Quote {
    warnings = List.copyOf(warnings);
  }

  /**
   * In wei.
   *
   * @param value what is to be sent along: the fee with a reserve, which comes back, and the coins
   *     that are carried
   */
  public record Price(BigInteger fee, BigInteger value) {}

  /**
   * What the sender should know before.
   *
   * @param code for programs
   * @param isFatal whether it would fail
   */
  public record Warning(String code, String text, String remedy, boolean isFatal) {}
}
