package dev.mallard.family.account;

import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;

/** A family's operations for balances and payments in the native token. */
public interface Accounts {
  /** Returns the word that introduces this family's address in the list of a key's addresses. */
  String label();

  /** Returns the address of the account that a key controls, with its checksum. */
  String addressOf(BridgeAddress key);

  /** Returns the address of the account that a key acts as, or empty if it has none here. */
  Optional<String> accountOf(AccountKey key);

  /** Like {@link #accountOf}, but fails with the reason if the key has no account here. */
  String requireAccountOf(AccountKey key) throws IOException;

  /** Returns whether the text looks like an address of this family, even if it is mistyped. */
  boolean resemblesAddress(String text);

  /**
   * Returns the canonical spelling of an address.
   *
   * @throws IllegalArgumentException if the address is invalid or zero
   */
  String parseAddress(String text);

  /** Connects to the chain of a file, and fails if the node serves another chain. */
  AccountClient connect(ChainDescriptor file) throws IOException;

  /**
   * Connects to a chain that has no file. Throws {@code UnrecognizedNodeException} if the node may
   * belong to another family.
   */
  AccountClient connect(URI rpc) throws IOException;
}
