package dev.mallard.algorand.client;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.app.BridgeApps;
import dev.mallard.chain.algorand.internal.app.BridgeKeyAccount;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.chain.algorand.internal.tx.Signer;
import dev.mallard.chain.algorand.internal.tx.Transaction;
import dev.mallard.keys.BridgeSigner;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes32;

/** An account that signs only for the network with the given genesis hash. */
public record AlgorandWallet(Algod algod, Bytes32 genesisHash, Signer signer) {
  /** Returns the account that a secp256k1 key controls ([AVM-1]). */
  public static AlgorandWallet of(Algod algod, Bytes32 genesisHash, BridgeSigner key) {
    return new AlgorandWallet(
        algod,
        genesisHash,
        BridgeKeyAccount.signer(key.address(), text -> key.sign(text).compact()));
  }

  public Address address() {
    return signer.address();
  }

  /** Returns the microALGO that the account has above its minimum balance. */
  public long spendable() throws IOException {
    return algod.account(address()).spendable();
  }

  /** Sends the calls as one group, waits for their block, and returns one result for each call. */
  public List<ExecutedTransaction> execute(BridgeApps apps, List<Transaction> calls)
      throws IOException {
    return apps.execute(algod, Optional.of(genesisHash), signer, calls);
  }
}
