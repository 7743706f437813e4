package dev.mallard.operations.algorand.port;

import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.algorand.client.AlgodEndpoint;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.client.NetworkProbe;
import dev.mallard.operations.algorand.deploy.AlgorandTarget;
import dev.mallard.operations.algorand.transfer.Payments;
import dev.mallard.operations.family.Network;
import dev.mallard.operations.family.chain.ChainDescriptor;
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
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** An Algorand network, with or without the applications. */
public final class AlgorandNetwork implements Network {
  private final URI rpc;
  private final Optional<AlgorandChainFile> file;
  private @Nullable AlgodEndpoint connected;

  /** Creates an instance without sending a request. */
  public AlgorandNetwork(URI rpc) {
    this.rpc = rpc;
    this.file = Optional.empty();
  }

  /** Connects to the network of a file, and fails if the algod serves another network. */
  public AlgorandNetwork(AlgorandChainFile file) throws IOException {
    this.rpc = file.rpc();
    this.file = Optional.of(file);
    this.connected = AlgodEndpoint.of(file);
  }

  @Override
  public NetworkId id() throws IOException {
    return new NetworkId(
        file.map(chain -> chain.id().value()),
        file.map(ChainDescriptor::label).orElse("chain " + node().network()),
        node().genesisHash().toBase64String());
  }

  @Override
  public AccountBalance balance(AccountKey key) throws IOException {
    AlgorandWallet wallet = node().wallet(key);
    Account account = wallet.account();
    return new AccountBalance(
        BigInteger.valueOf(account.amount()),
        Optional.of(BigInteger.valueOf(account.spendable())),
        wallet.signingObstacle(account));
  }

  @Override
  public Plan planPayments(
      AccountKey payer,
      EarlierRuns earlier,
      List<String> recipients,
      BigInteger amount,
      BiConsumer<String, String> onPaid)
      throws IOException {
    return new Payments(node(), file, id()).plan(payer, recipients, amount, onPaid);
  }

  @Override
  public Assessment probe(Map<String, String> profile, Feedback feedback) throws IOException {
    return new NetworkProbe(node()).run();
  }

  /**
   * Checks only that an algod responds. The options are checked later, because the node at the URL
   * may turn out to belong to another kind of chain.
   */
  @Override
  public void validate(DeployRequest request, Feedback feedback) throws IOException {
    AlgodEndpoint _ = node();
  }

  @Override
  public DeployDraft planDeployment(
      DeployRequest request,
      ReadLimit.Read<AccountKey> administrator,
      EarlierRuns earlier,
      Feedback feedback)
      throws IOException {
    return new AlgorandTarget(node(), request, feedback).draft(administrator);
  }

  @Override
  public void close() {}

  private AlgodEndpoint node() throws IOException {
    if (connected == null) {
      connected = AlgodEndpoint.detect(rpc);
    }
    return connected;
  }
}
