package dev.mallard.algorand.message;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.chain.algorand.internal.app.InboxClient;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.message.MessageReader;
import dev.mallard.family.message.Messages;
import java.io.IOException;
import java.util.OptionalInt;

/** Algorand's operations for finding and counting messages. */
public final class AlgorandMessages implements Messages {
  /** The overhead of a failure's answer: its head, and an ABI-encoded reason. */
  private static final int ANSWER_BYTES = 32 + 100;

  @Override
  public MessageReader open(ChainDescriptor chain) throws IOException {
    return new AlgorandMessageReader(AlgorandChain.connect((AlgorandChainFile) chain));
  }

  @Override
  public boolean defersExecution() {
    return true;
  }

  @Override
  public OptionalInt answeredBytesMax() {
    return OptionalInt.of(InboxClient.ARGUMENT_BYTES_MAX - ANSWER_BYTES);
  }
}
