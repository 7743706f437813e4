package dev.mallard.evm.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.IoFunction;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.claim.Claimable;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.BridgeKey;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.Optional;

/** The account that pays on one chain. All plans share its wallet, which counts the nonces. */
final class Payer {
  private final DeployedChain deployment;
  private final Optional<AccountKey> key;
  private Optional<WritableChain> opened = Optional.empty();

  Payer(DeployedChain deployment, Optional<AccountKey> key) {
    this.deployment = deployment;
    this.key = key;
  }

  /** Returns the account, or empty if the key has none on EVM chains. */
  Optional<BridgeAddress> address() {
    return key.orElse(null) instanceof BridgeKey own
        ? Optional.of(own.address())
        : Optional.empty();
  }

  WritableChain writable() throws IOException {
    if (opened.isEmpty()) {
      Wallet wallet = Wallet.open(deployment.chain(), key.orElseThrow());
      opened = Optional.of(new WritableChain(deployment.file(), deployment.chain(), wallet));
    }
    return opened.get();
  }

  String describeMissingAccount() {
    return "this key has no account on chain "
        + deployment.id()
        + ", so repeat the command with any --key that has";
  }

  /** Plans the next step for a message, or says that it needs another key. */
  Claimable claim(MessageId id, IoFunction<WritableChain, Claimable> plan) throws IOException {
    return address().isPresent()
        ? plan.apply(writable())
        : new Claimable.Blocked(
            "The next step for " + id + " is due, but " + describeMissingAccount() + ".");
  }
}
