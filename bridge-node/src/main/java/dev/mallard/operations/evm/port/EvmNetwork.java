package dev.mallard.operations.evm.port;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.config.input.Eip55;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.account.EvmDetection;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.SafeContract;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.install.ChainProbe;
import dev.mallard.operations.evm.install.EvmTarget;
import dev.mallard.operations.evm.install.StakeSelection;
import dev.mallard.operations.family.Network;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.account.AccountBalance;
import dev.mallard.operations.family.model.account.NetworkId;
import dev.mallard.operations.family.model.deploy.Assessment;
import dev.mallard.operations.family.model.deploy.DeployDraft;
import dev.mallard.operations.family.model.deploy.DeployRequest;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** An EVM chain, with or without the contracts. */
public final class EvmNetwork implements Network {
  private final URI rpc;
  private final ChainProfile profile;
  private final Optional<String> label;

  /**
   * One client for each set of chain profile overrides, because a deployment's options may change
   * the overrides.
   */
  private final Map<ChainProfile, ChainClient> clients = new HashMap<>();

  /** Creates an instance without sending a request. */
  public EvmNetwork(URI rpc) {
    this.rpc = rpc;
    this.profile = ChainProfile.NONE;
    this.label = Optional.empty();
  }

  /** Connects to the chain of a file, and fails if the node serves another chain. */
  public EvmNetwork(ChainFile file) throws IOException {
    this.rpc = file.rpc();
    this.profile = file.profile();
    this.label = Optional.of(file.label());
    ChainClient client = ChainClient.connect(file);
    try {
      client.requireChain(file.id());
    } catch (IOException wrong) {
      client.close();
      throw wrong;
    }
    clients.put(profile, client);
  }

  @Override
  public NetworkId id() throws IOException {
    long id = client(profile).chainId();
    return new NetworkId(Optional.of(id), label.orElse("chain " + id), Long.toString(id));
  }

  @Override
  public AccountBalance balance(AccountKey key) throws IOException {
    return new AccountBalance(
        client(profile).balance(key.evmAddress().toHex()), Optional.empty(), Optional.empty());
  }

  @Override
  public Plan planPayments(
      AccountKey payer,
      EarlierRuns earlier,
      List<String> recipients,
      BigInteger amount,
      BiConsumer<String, String> onPaid)
      throws IOException {
    ChainClient chain = client(paymentProfile());
    Wallet wallet = Wallet.open(chain, payer, earlier);
    List<Step> steps = new ArrayList<>();
    for (String to : recipients) {
      BridgeAddress recipient = Eip55.parse(to);
      if (chain.isContract(recipient.toHex())
          && new SafeContract(chain, recipient.toHex()).ownersAt(chain.latestBlock()).isEmpty()) {
        throw new IOException(
            to
                + " is a contract on "
                + id().label()
                + ", where the tokens may be lost: use a wallet for it");
      }
      Work pay =
          wallet
              .payment(recipient.toHex(), amount)
              .then(receipt -> onPaid.accept(to, receipt.getTransactionHash()));
      steps.add(
          new Step(
                  "send " + chain.currency().exact(amount) + " to " + to + " on " + id().label(),
                  pay)
              .paying(amount + " " + recipient.toHex()));
    }
    return new Plan(wallet, amount.multiply(BigInteger.valueOf(steps.size())), steps);
  }

  /**
   * Returns the chain profile for payments. Without a chain file, the chain is tested for instant
   * finality, because its blocks may be final although no block tag says so.
   */
  private ChainProfile paymentProfile() {
    try {
      return label.isEmpty() && client(profile).profile().isFinalityInstant()
          ? ChainProfile.INSTANT
          : profile;
    } catch (IOException unprobed) {
      return profile; // A payment needs finality only if it loses its nonce or reverts.
    }
  }

  @Override
  public Assessment probe(Map<String, String> overrides, Feedback feedback) throws IOException {
    return ChainProbe.run(rpc, overrides, feedback);
  }

  @Override
  public void validate(DeployRequest request, Feedback feedback) throws IOException {
    EvmTarget _ = target(request, feedback);
  }

  @Override
  public DeployDraft planDeployment(
      DeployRequest request,
      ReadLimit.Read<AccountKey> administrator,
      EarlierRuns earlier,
      Feedback feedback)
      throws IOException {
    return target(request, feedback).draft(administrator, earlier);
  }

  @Override
  public void close() {
    clients.values().forEach(ChainClient::close);
  }

  private EvmTarget target(DeployRequest request, Feedback feedback) throws IOException {
    StakeSelection stake = new StakeSelection(request.stake(), feedback);
    stake.validate();
    // An existing file for another kind of chain is ignored here. The command reports it once it
    // knows which kind of chain the node serves.
    boolean resumes =
        request
            .existing()
            .filter(file -> file.family().equals(ChainFile.DEFAULT_FAMILY))
            .isPresent();
    Optional<ChainFile> existing =
        resumes ? Optional.of(ChainFile.read(request.file())) : Optional.empty();
    ChainProfile overrides =
        ChainProbe.override(
            existing.map(ChainFile::profile).orElse(profile), request.profile(), feedback);
    return new EvmTarget(client(overrides), request, existing, overrides, stake, feedback);
  }

  private ChainClient client(ChainProfile overrides) throws IOException {
    ChainClient client = clients.get(overrides);
    if (client == null) {
      client = EvmDetection.connect(rpc, overrides);
      clients.put(overrides, client);
    }
    return client;
  }
}
