package dev.mallard.bridge.algorand;

import dev.mallard.bridge.algorand.client.AlgorandChain;
import dev.mallard.bridge.algorand.connect.AlgorandPrices;
import dev.mallard.bridge.algorand.token.WrappedAssets;
import dev.mallard.bridge.family.model.traits.Capabilities;
import dev.mallard.chain.algorand.internal.app.Deposits;
import dev.mallard.chain.algorand.internal.app.InboxClient;
import java.math.BigDecimal;
import org.apache.tuweni.bytes.Bytes32;

/** The constant properties of Algorand. */
public final class AlgorandCapabilities {
  /** The overhead of a failure's answer: its head, and an ABI-encoded reason. */
  private static final int ANSWER_BYTES = 32 + 100;

  public static final Capabilities ALL =
      new Capabilities(
          /* supportsCalls= */ false,
          /* listsCalls= */ false,
          /* needsOptIn= */ true,
          /* hasRekeying= */ true,
          /* walletsOnlySign= */ true,
          /* needsPeer= */ true,
          /* keepsTransferRecords= */ true,
          /* numbersPayouts= */ false,
          /* pauseDelaysPayouts= */ false,
          /* hasPayoutSlots= */ true,
          /* hasSeparateSwitches= */ false,
          /* defersExecution= */ true,
          /* executesInAnyOrder= */ true,
          /* keepsFailedMessages= */ false,
          /* hasCouncil= */ false,

          /* hasRangeQueries= */ false,
          /* canLogsLag= */ false,
          /* prunesEntries= */ true,
          /* timestampsLagAfterHalt= */ true,
          /* takesRpcToken= */ true,
          /* answeredBytesMax= */ InboxClient.ARGUMENT_BYTES_MAX - ANSWER_BYTES,
          /* accountBytes= */ Bytes32.SIZE,
          /* minimumBalance= */ BigDecimal.valueOf(Deposits.ACCOUNT, AlgorandChain.ALGO.decimals()),
          WrappedAssets.RULES,
          AlgorandPrices.RULES);

  private AlgorandCapabilities() {}
}
