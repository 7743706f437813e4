package dev.mallard.testnet.localnet;

import dev.mallard.certify.BridgeKey;
import dev.mallard.certify.SignatureSchemes;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.evm.client.Wallet;
import dev.mallard.testnet.localnet.NetworkState.Side;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;

/**
 * Connects the chains without contracts to the other chain of their network, with the operators'
 * commands. Their bridge nodes must run, because these begin the first epoch.
 */
record LedgerSetup(LocalNetwork network) {
  void connect() throws IOException {
    NetworkState state = network.state();
    for (Side ledger : state.ledgers()) {
      try (LedgerDesk desk = ledger.openLedger(0)) {
        network.await("the first epoch of chain " + ledger.chainId(), desk::hasEpoch);
      }
      Files.writeString(
          file(ledger), Errand.mallard("ledger", "describe", ledger.rpcUrl()).orThrow());
    }
    for (Side ledger : state.ledgers()) {
      for (Side other : state.others(ledger)) {
        if (other.hasContracts()) {
          register(ledger, other);
        }
        Errand.mallard("ledger", "connect", ledger.rpcUrl(), file(other)).orThrow();
      }
    }
  }

  /** As the first test account, which stays the chain's administrator. */
  private void register(Side ledger, Side chain) throws IOException {
    Path admin = network.folder().chains();
    new ValidatorKeys(BridgeKey.of(SignatureSchemes.fastest(), Wallet.testKey(0)))
        .save(admin, new SecureRandom());
    Errand.mallard(
            "connect",
            file(chain),
            file(ledger),
            "--yes",
            "--key=" + admin.resolve(ValidatorKeys.KEYSTORE),
            "--password-file=" + admin.resolve(ValidatorKeys.PASSWORD))
        .orThrow();
  }

  private Path file(Side side) {
    return side.hasContracts()
        ? network.folder().chainFile(side.chainId())
        : network.folder().chains().resolve(side.chainId() + ".toml");
  }
}
