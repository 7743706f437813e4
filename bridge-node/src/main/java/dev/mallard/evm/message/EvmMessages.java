package dev.mallard.evm.message;

import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.message.MessageReader;
import dev.mallard.family.message.Messages;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;

/** The EVM operations for finding and counting messages. */
public final class EvmMessages implements Messages {
  @Override
  public MessageReader open(ChainDescriptor chain) throws IOException {
    return new EvmMessageReader(DeployedChain.connect((ChainFile) chain));
  }

  @Override
  public boolean defersExecution() {
    return false;
  }

  @Override
  public OptionalInt answeredBytesMax() {
    return OptionalInt.empty();
  }

  @Override
  public Optional<BridgeAddress> gateway(ChainDescriptor chain) {
    return ((ChainFile) chain).gateway();
  }
}
