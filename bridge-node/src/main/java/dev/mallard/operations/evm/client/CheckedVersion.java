package dev.mallard.operations.evm.client;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.operations.family.MismatchException;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.Optional;

/**
 * The contracts' version that a command checked when it connected. It is kept because reading it
 * downloads the Outbox's code.
 */
record CheckedVersion(BridgeAddress outbox, ContractsVersion version) {
  static final CheckedVersion NONE =
      new CheckedVersion(BridgeAddress.ZERO, ContractsVersion.UNVERSIONED);

  /** Reads the version, and fails if it is newer than this program supports. */
  static CheckedVersion read(ChainClient chain, BridgeAddress outbox) throws IOException {
    ContractsVersion version = chain.node().contractsVersion(outbox);
    Optional<String> newer = version.problem();
    if (newer.isPresent()) {
      throw new MismatchException.TooNew(chain.chainId(), newer.get());
    }
    return new CheckedVersion(outbox, version);
  }

  /**
   * Returns whether this cached version is valid for the Outbox at an address. A cached
   * "unversioned" result is never valid, because an Outbox that was not deployed yet also reads as
   * unversioned.
   */
  boolean holdsFor(BridgeAddress address) {
    return outbox.equals(address) && !version.equals(ContractsVersion.UNVERSIONED);
  }
}
