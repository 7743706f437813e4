package dev.mallard.operations.family;

import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.account.AccountBalance;
import dev.mallard.operations.family.model.account.NetworkId;
import dev.mallard.operations.family.model.deploy.Assessment;
import dev.mallard.operations.family.model.deploy.DeployDraft;
import dev.mallard.operations.family.model.deploy.DeployRequest;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.picsou.internal.limit.ReadLimit;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * A connection to a chain that need not have the bridge's contracts yet. Amounts are in the native
 * token's smallest unit. Not thread-safe.
 *
 * <p>For a network that is known only by its URL, the first request throws {@code
 * UnrecognizedNodeException} if the node may belong to another family.
 */
public interface Network extends AutoCloseable {
  /** Identifies the network that the node serves. */
  NetworkId id() throws IOException;

  /** Returns the balance of the account that a key controls. */
  AccountBalance balance(AccountKey key) throws IOException;

  /**
   * Plans one payment to each recipient. Fails if a recipient cannot safely receive it.
   *
   * @param onPaid receives the recipient and the transaction id of each confirmed payment
   */
  Plan planPayments(
      AccountKey payer,
      EarlierRuns earlier,
      List<String> recipients,
      BigInteger amount,
      BiConsumer<String, String> onPaid)
      throws IOException;

  /**
   * Checks whether the chain can be bridged, without sending a transaction.
   *
   * @param profile the settings that override detected ones, by name
   */
  Assessment probe(Map<String, String> profile, Feedback feedback) throws IOException;

  /** Checks the options that can be checked offline, and then that the node responds. */
  void validate(DeployRequest request, Feedback feedback) throws IOException;

  /**
   * Plans a new deployment, or the rest of an interrupted one. Sends and writes nothing. It opens
   * the key, which may prompt for a password, only after checking that the chain can be bridged as
   * requested.
   */
  DeployDraft planDeployment(
      DeployRequest request,
      ReadLimit.Read<AccountKey> administrator,
      EarlierRuns earlier,
      Feedback feedback)
      throws IOException;

  @Override
  void close();
}
