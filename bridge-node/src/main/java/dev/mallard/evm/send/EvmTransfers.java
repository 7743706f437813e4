package dev.mallard.evm.send;

import dev.mallard.config.input.Eip55;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.transfer.Party;
import dev.mallard.family.transfer.TransferClient;
import dev.mallard.family.transfer.Transfers;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.BridgeKey;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** The EVM operations for sending tokens. */
public final class EvmTransfers implements Transfers {
  @Override
  public boolean supportsCalls() {
    return true;
  }

  @Override
  public boolean listsCalls() {
    return true;
  }

  @Override
  public boolean needsOptIn() {
    return false;
  }

  @Override
  public boolean canLogsLag() {
    return true;
  }

  @Override
  public Party party(String text) {
    BridgeAddress address = Eip55.parse(text);
    return new Party(address.toHex(), address, Bytes.wrap(address.toBytes()));
  }

  @Override
  public Optional<Party> controlledAccount(ChainDescriptor chain, AccountKey key) {
    return key instanceof BridgeKey own
        ? Optional.of(party(own.address().toHex()))
        : Optional.empty();
  }

  @Override
  public boolean isReference(String text) {
    return text.matches("(?i)0x[0-9a-f]{64}");
  }

  @Override
  public TransferClient open(ChainDescriptor chain) throws IOException {
    return new EvmTransferClient(DeployedChain.connect((ChainFile) chain));
  }
}
