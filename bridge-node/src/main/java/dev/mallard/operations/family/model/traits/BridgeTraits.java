package dev.mallard.operations.family.model.traits;

import dev.mallard.chain.spi.Notation;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The traits of the chains that a node serves. A chain that is not listed has the defaults. */
public record BridgeTraits(Map<RsmId, ChainTraits> chains) {
  /** The traits of a bridge whose chains all have the defaults. */
  public static final BridgeTraits DEFAULT = new BridgeTraits(Map.of());

  public BridgeTraits {
    chains = Map.copyOf(chains);
  }

  public ChainTraits of(RsmId chain) {
    return chains.getOrDefault(chain, ChainTraits.DEFAULT);
  }

  /** Parses an address that is not written in hex, in the notation of any of the chains. */
  public Optional<BridgeAddress> parseAddress(String text) {
    return notations().flatMap(notation -> notation.parseAddress(text).stream()).findFirst();
  }

  /** Parses a transaction id that is not written in hex, in the notation of any of the chains. */
  public Optional<Hash32> parseHash(String text) {
    return notations().flatMap(notation -> notation.parseHash(text).stream()).findFirst();
  }

  /** Extends the advice for an invalid hex value, if any of the chains has another notation. */
  public String remedy(String forHex) {
    return notations().allMatch(Notation.HEX::equals)
        ? forHex
        : forHex + "; or use its chain's own notation, and check it for typing errors";
  }

  private Stream<Notation> notations() {
    return chains.values().stream().map(ChainTraits::notation);
  }
}
