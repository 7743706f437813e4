package dev.mallard.bridge.family.model.traits;

import dev.mallard.bridge.family.model.price.PriceRules;
import dev.mallard.bridge.family.model.token.TokenRules;
import dev.mallard.stake.BridgeAddress;
import java.math.BigDecimal;

/**
 * The constant properties in which chain families differ.
 *
 * @param supportsCalls whether a transfer from or to this family can call its recipient
 * @param listsCalls whether a transfer consists of contract calls that any wallet can make
 * @param needsOptIn whether an account must opt in to a token before it can hold it
 * @param hasRekeying whether an account can pass from its own key to another
 * @param walletsOnlySign whether the web UI must call the chain's public RPC itself
 * @param needsPeer whether a token can be registered for a chain only once its token bridge is
 *     bound
 * @param keepsTransferRecords whether the token bridge keeps a permanent record of each outgoing
 *     transfer, which a ticket names in the place of the refund address ([AVM-6])
 * @param numbersPayouts whether delayed payouts have numbers; if not, a transfer's ID names its
 *     payout
 * @param pauseDelaysPayouts whether a pause turns arriving transfers into delayed payouts, instead
 *     of stopping them
 * @param hasPayoutSlots whether each delayed payout needs a slot that was paid for ([AVM-8])
 * @param hasSeparateSwitches whether each contract has its own pause switch
 * @param defersExecution whether the Inbox can accept an entry without settling it ([AVM-3])
 * @param executesInAnyOrder whether the Inbox may execute accepted entries in any order ([AVM-4])
 * @param keepsFailedMessages whether the Inbox keeps a failed message for a retry, if its sender
 *     asks for that
 * @param hasCouncil whether the validators can become the administrator
 * @param hasRangeQueries whether one request can read the events of many blocks
 * @param canLogsLag whether an RPC may show a delivery in its state before it returns the
 *     delivery's log
 * @param prunesEntries whether a chain's node usually has only the recent entries of a stream
 * @param timestampsLagAfterHalt whether block timestamps stay behind after a halt, and catch up
 *     only gradually
 * @param takesRpcToken whether a chain's node takes an API token
 * @param answeredBytesMax the longest payload that the Inbox can repeat in an answer; it reports
 *     the failure of a longer message by a cancellation ([AVM-4])
 * @param accountBytes the length of an account's address
 * @param minimumBalance the native tokens that an account must keep
 */
public record Capabilities(
    boolean supportsCalls,
    boolean listsCalls,
    boolean needsOptIn,
    boolean hasRekeying,
    boolean walletsOnlySign,
    boolean needsPeer,
    boolean keepsTransferRecords,
    boolean numbersPayouts,
    boolean pauseDelaysPayouts,
    boolean hasPayoutSlots,
    boolean hasSeparateSwitches,
    boolean defersExecution,
    boolean executesInAnyOrder,
    boolean keepsFailedMessages,
    boolean hasCouncil,
    boolean hasRangeQueries,
    boolean canLogsLag,
    boolean prunesEntries,
    boolean timestampsLagAfterHalt,
    boolean takesRpcToken,
    int answeredBytesMax,
    int accountBytes,
    BigDecimal minimumBalance,
    TokenRules tokenRules,
    PriceRules priceRules) {
  /** The capabilities of EVM chains, which also serve for ledgers and plug-ins. */
  public static final Capabilities DEFAULT =
      new Capabilities(
          /* supportsCalls= */ true,
          /* listsCalls= */ true,
          /* needsOptIn= */ false,
          /* hasRekeying= */ false,
          /* walletsOnlySign= */ false,
          /* needsPeer= */ false,
          /* keepsTransferRecords= */ false,
          /* numbersPayouts= */ true,
          /* pauseDelaysPayouts= */ true,
          /* hasPayoutSlots= */ false,
          /* hasSeparateSwitches= */ true,
          /* defersExecution= */ false,
          /* executesInAnyOrder= */ false,
          /* keepsFailedMessages= */ true,
          /* hasCouncil= */ true,

          /* hasRangeQueries= */ true,
          /* canLogsLag= */ true,
          /* prunesEntries= */ false,
          /* timestampsLagAfterHalt= */ false,
          /* takesRpcToken= */ false,
          /* answeredBytesMax= */ Integer.MAX_VALUE,
          /* accountBytes= */ BridgeAddress.ADDRESS_BYTES,
          /* minimumBalance= */ BigDecimal.ZERO,
          TokenRules.EVM,
          PriceRules.EVM);

  /**
   * Returns whether an account is longer than a transfer's recipient field, so that a transfer to
   * this family carries the account in the place of a call's data ([AVM-7]).
   */
  public boolean hasLongAccounts() {
    return accountBytes > BridgeAddress.ADDRESS_BYTES;
  }

  /**
   * Returns whether a message can be too long for an answer, so that its failure is a cancellation.
   */
  public boolean cancelsMessages() {
    return answeredBytesMax < Integer.MAX_VALUE;
  }
}
