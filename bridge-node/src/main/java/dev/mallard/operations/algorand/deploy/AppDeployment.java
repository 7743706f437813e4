package dev.mallard.operations.algorand.deploy;

import static dev.mallard.operations.algorand.client.AlgorandAccounts.algo;

import dev.mallard.chain.algorand.AlgorandProvider;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.CreatedApps;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.RegistryClient;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.algorand.client.AlgodEndpoint;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.client.LeasedGroup;
import dev.mallard.operations.family.chain.ChainFileReader;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.guide.OldContracts;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Creates the four applications, and links them by registering the other three with the Outbox. The
 * deployment can be interrupted at any instant.
 *
 * <p>Application ids cannot be predicted, so a repeated run finds its applications through {@link
 * CreatedApps} until all four exist. The chain file is written then, before the step that links
 * them. A complete deployment therefore always has its file.
 */
public final class AppDeployment {
  /** Stands for the applications in cost estimates, which do not depend on their ids. */
  private static final BridgeApps PLACEHOLDERS = BridgeApps.of(1, 2, 3);

  private final AlgodEndpoint node;
  private final AlgorandWallet wallet;
  private final Signer admin;
  private final AppSettings settings;
  private final Path path;

  AppDeployment(AlgodEndpoint node, AccountKey key, AppSettings settings, Path path)
      throws IOException {
    this.node = node;
    this.wallet = node.wallet(key);
    this.admin = wallet.signer();
    this.settings = settings;
    this.path = path;
  }

  /**
   * Deploys on a test network, or resumes that, without recording the transactions, and returns the
   * chain file that it has written.
   *
   * @param rpc the URL of an algod, with its API token
   */
  public static AlgorandChainFile run(URI rpc, AccountKey admin, AppSettings settings, Path out)
      throws IOException {
    AlgodEndpoint node = AlgodEndpoint.detect(rpc);
    AppDeployment deployment = new AppDeployment(node, admin, settings, out);
    Plan plan;
    if (Files.exists(out)) {
      AlgorandChainFile file = read(out);
      DeploySettings.requireUnchanged(deployedSettings(node, file, out), settings);
      plan = deployment.planCompletion(file.apps());
    } else {
      plan = deployment.plan(deployment.created(), rpc, ChainListing.NONE, List.of());
    }
    Unrecorded.run(plan.remaining());
    return read(out);
  }

  static AlgorandChainFile read(Path path) throws IOException {
    return ChainFileReader.read(
        path,
        (family, fields) -> {
          if (!family.equals(AlgorandProvider.FAMILY)) {
            throw new IOException(path + " describes a chain of another family: name another file");
          }
          return AlgorandChainFile.parse(fields);
        },
        AlgorandChainFile::withPrivateRpc);
  }

  /**
   * Verifies the applications that a chain file names, which need not be registered with the Outbox
   * yet, and reads their settings.
   */
  static AppSettings deployedSettings(AlgodEndpoint node, AlgorandChainFile file, Path path)
      throws IOException {
    if (!file.genesisHash().equals(node.genesisHash())) {
      throw new IOException(
          (path + " describes chain " + file.id() + ", and " + node.algodName())
              + (" serves another network, " + node.network() + ": name another file"));
    }
    if (!node.reader(file.apps()).isDeploymentOf(file.id())) {
      throw new IOException(
          ("the applications in " + path + " are not one deployment that this release serves")
              + (" with the chain id " + file.id() + ": name another file"));
    }
    return node.reader(file.apps()).globals().settings();
  }

  CreatedApps created() throws IOException {
    return node.createdBy(admin.address(), settings);
  }

  /** Plans a deployment that has no chain file yet, given the applications that exist so far. */
  Plan plan(CreatedApps before, URI rpc, ChainListing listing, List<BridgeAddress> tokens)
      throws IOException {
    Path folder = Objects.requireNonNull(path.toAbsolutePath().getParent());
    if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
      throw new IOException("cannot write " + path + ": " + folder + " is not a writable folder");
    }
    long round = node.params().firstValid();
    List<Step> steps =
        List.of(
            creation(
                before,
                CompiledApp.OUTBOX,
                CreatedApps::outbox,
                _ ->
                    OutboxClient.create(
                        Generation.CURRENT,
                        admin,
                        settings.chain(),
                        settings.guardian(),
                        settings.noticeSeconds())),
            creation(
                before,
                CompiledApp.REGISTRY,
                CreatedApps::registry,
                outbox ->
                    RegistryClient.create(Generation.CURRENT, admin, outbox, settings.rules())),
            creation(
                before,
                CompiledApp.INBOX,
                CreatedApps::inbox,
                outbox ->
                    InboxClient.create(Generation.CURRENT, admin, outbox, settings.windowRounds())),
            creation(
                before,
                CompiledApp.TOKEN_BRIDGE,
                CreatedApps::tokenBridge,
                outbox -> TokenClient.create(Generation.CURRENT, admin, outbox)),
            linking(
                () -> false,
                () -> {
                  BridgeApps apps = createdSince(before).apps().orElseThrow(AppDeployment::lagging);
                  new AlgorandChainFile(
                          settings.chain(), rpc, node.genesisHash(), apps, round, listing, tokens)
                      .write(path);
                  return link(apps);
                }));
    return wallet.plan(settings.chain().toString(), steps);
  }

  /** Plans the rest of a deployment whose chain file exists. */
  Plan planCompletion(BridgeApps apps) throws IOException {
    BridgeReader reader = node.reader(apps);
    BridgeReader.Globals globals = reader.globals();
    boolean isUnfinished = !reader.isComplete();
    Optional<OldContracts> old = AlgorandChain.oldContracts(globals);
    if (isUnfinished && old.isPresent()) {
      throw new IOException(
          ("release " + old.get().version() + " left the deployment in " + path + " unfinished,")
              + " and its programs have known weaknesses: deploy again with another file");
    }
    Address present = globals.admin();
    if (isUnfinished && !present.equals(admin.address())) {
      throw new IOException(
          "account "
              + admin.address()
              + " did not start this deployment: use the key of "
              + present);
    }
    return wallet.plan(
        settings.chain().toString(), List.of(linking(reader::isComplete, () -> link(apps))));
  }

  /** Reads the applications again, and fails if a concurrent run has overtaken this one. */
  private CreatedApps createdSince(CreatedApps before) throws IOException {
    CreatedApps now = created();
    if (Files.exists(path)) {
      throw new IOException("another command has written " + path + " in the meantime");
    }
    if (!now.completed().equals(before.completed())) {
      throw new IOException(
          "another command has deployed chain " + settings.chain() + " in the meantime");
    }
    return now;
  }

  /**
   * Returns the step that creates an application.
   *
   * @param call returns the creating call, given the Outbox's id
   */
  private Step creation(
      CreatedApps before,
      CompiledApp program,
      Function<CreatedApps, Optional<Long>> find,
      LongFunction<Transaction> call)
      throws IOException {
    Step.Check isDone = () -> find.apply(createdSince(before)).isPresent();
    String step = program.name() + settings + before.completed();
    LeasedGroup.Calls calls =
        () ->
            List.of(
                call.apply(
                    program.equals(CompiledApp.OUTBOX)
                        ? 0
                        : createdSince(before).outbox().orElseThrow(AppDeployment::lagging)));
    return step(
        "deploy the " + program.name(),
        List.of(call.apply(PLACEHOLDERS.outbox().id())),
        0,
        isDone,
        () -> new LeasedGroup(node, wallet, Optional.empty()).complete(step, isDone, calls));
  }

  private Step linking(Step.Check isDone, Work.Planning planning) throws IOException {
    return step(
        "register the other applications with the Outbox",
        linkCalls(PLACEHOLDERS, 0, false),
        node.shortfall(admin.address()),
        isDone,
        planning);
  }

  private Work link(BridgeApps apps) throws IOException {
    BridgeReader reader = node.reader(apps);
    long tokenBridge =
        created().tokenBridgeOf(apps.outbox().id()).orElseThrow(AppDeployment::lagging);
    return new LeasedGroup(node, wallet, Optional.of(apps))
        .complete(
            "link " + apps.outbox().id(),
            reader::isComplete,
            () -> linkCalls(apps, tokenBridge, reader.registryState().isPresent()));
  }

  /**
   * Returns the calls that register the other applications with the Outbox. They also initialize
   * the StakeRegistry, unless some account has done that already, because a second initialization
   * fails.
   */
  private List<Transaction> linkCalls(BridgeApps apps, long tokenBridge, boolean isInitialized) {
    List<Transaction> calls =
        new ArrayList<>(
            apps.outbox().setWriters(admin, apps.inbox().id(), apps.registry().id(), tokenBridge));
    if (!isInitialized) {
      calls.addAll(apps.registry().initialize(admin, settings.rules()));
    }
    return calls;
  }

  private Step step(
      String action,
      List<Transaction> calls,
      long minimumBalance,
      Step.Check isDone,
      Work.Planning planning)
      throws IOException {
    long locked = calls.stream().mapToLong(Transaction::balanceNeeded).sum();
    return new Step(
        action + ", which locks " + algo(locked),
        AlgodEndpoint.cost(calls, node.params()) + minimumBalance,
        isDone,
        Work.later(planning)
            .orElse(failure -> {
              throw failure instanceof AlgodException
                  ? new IOException(
                      "could not "
                          + action
                          + ": "
                          + failure.getMessage()
                          + "; repeat the command to resume",
                      failure)
                  : failure;
            }));
  }

  private static IOException lagging() {
    return new IOException(
        "algod does not list the new applications yet; repeat the command to resume");
  }
}
