package dev.mallard.algorand.transfer;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.chain.algorand.internal.app.ShortAddresses;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.transfer.Party;
import dev.mallard.family.transfer.TransferClient;
import dev.mallard.family.transfer.Transfers;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.util.Optional;

/** Algorand's operations for sending tokens. */
public final class AlgorandTransfers implements Transfers {
  @Override
  public boolean supportsCalls() {
    return false;
  }

  @Override
  public boolean listsCalls() {
    return false;
  }

  @Override
  public boolean needsOptIn() {
    return true;
  }

  @Override
  public boolean canLogsLag() {
    return false;
  }

  @Override
  public Party party(String text) {
    Address account = Address.parse(text);
    return new Party(text, ShortAddresses.ofAccount(account), account.bytes());
  }

  /** The key's own account may have been rekeyed to another key. */
  @Override
  public Optional<Party> controlledAccount(ChainDescriptor chain, AccountKey key)
      throws IOException {
    AlgorandWallet wallet = AlgorandChain.connect((AlgorandChainFile) chain).wallet(key);
    return wallet.signingObstacle(wallet.algod().account(wallet.address())).isPresent()
        ? Optional.empty()
        : Optional.of(party(wallet.address().toString()));
  }

  @Override
  public boolean isReference(String text) {
    return TransferSearch.ticket(text).isPresent() || TransferSearch.transaction(text).isPresent();
  }

  @Override
  public TransferClient open(ChainDescriptor file) throws IOException {
    AlgorandChain chain = AlgorandChain.connect((AlgorandChainFile) file);
    return new AlgorandTransferClient(chain, chain.tokens());
  }
}
