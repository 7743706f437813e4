package dev.mallard.evm.client;

import dev.mallard.contracts.Outbox;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** The chains that an Outbox is connected to. */
public final class Destinations {
  /** The Outbox's {@code DESTINATIONS_MAX}. */
  private static final int MAX = 31;

  private Destinations() {}

  /** Their ids. The list has no getter for its length: the read behind its end reverts. */
  public static List<BigInteger> of(Outbox outbox) throws IOException {
    List<BigInteger> chains = new ArrayList<>();
    try {
      while (chains.size() < MAX) {
        chains.add(ContractViews.ask(outbox.destinations(BigInteger.valueOf(chains.size()))));
      }
      return chains;
    } catch (RefusedException end) {
      return chains;
    }
  }
}
