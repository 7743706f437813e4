package dev.mallard.family.transfer;

import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.util.Optional;

/** A family's operations for sending tokens. */
public interface Transfers {
  /** Returns whether a transfer from or to this family can call its recipient. */
  boolean supportsCalls();

  /**
   * Returns whether a transfer consists of {@link TransferDraft#calls} that any wallet can make.
   */
  boolean listsCalls();

  /** Returns whether an account must opt in to a token before it can hold it. */
  boolean needsOptIn();

  /**
   * Returns whether an RPC may show a delivery in its state before it returns the delivery's log.
   */
  boolean canLogsLag();

  /** Returns the forms of an account, given its canonical spelling. */
  Party party(String address);

  /** Returns the account for which a key can sign on a chain now, if there is one. */
  Optional<Party> controlledAccount(ChainDescriptor chain, AccountKey key) throws IOException;

  /** Returns whether a text has a form that {@link TransferClient#find} accepts. */
  boolean isReference(String text);

  /** Connects to a chain. */
  TransferClient open(ChainDescriptor chain) throws IOException;
}
