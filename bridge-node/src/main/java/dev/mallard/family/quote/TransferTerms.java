package dev.mallard.family.quote;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Optional;

/** Reads the conditions under which one chain sends and pays out tokens. Thread-safe. */
public interface TransferTerms {
  /** Returns the name of the chain's family. */
  String family();

  /** Returns a token of this chain as users write it. */
  default String write(BridgeAddress token) {
    return token.toHex();
  }

  /** Returns whether a transfer from or to this chain can call its recipient. */
  boolean supportsCalls();

  /** Reads this chain's trust in the validator set of a connected chain. */
  PendingRead<SetTrust> trust(RsmId remote);

  /** Returns the terms for sending a token, or empty if it cannot be sent to that chain. */
  Optional<Outbound> outbound(RsmId destination, BridgeAddress token) throws IOException;

  /** Returns the terms for paying out a token, or empty if it is not registered for its source. */
  Optional<Inbound> inbound(RsmId source, Outbound sent) throws IOException;
}
