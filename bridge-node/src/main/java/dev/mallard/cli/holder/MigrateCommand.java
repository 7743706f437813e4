package dev.mallard.cli.holder;

import dev.mallard.chain.MessageId;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ChainSource;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.transfer.BridgeSuccession;
import dev.mallard.operations.evm.transfer.Migration;
import dev.mallard.operations.evm.transfer.MigrationSetup;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code mallard migrate}: moves a holder's wrapped tokens from a bridge to its successor, a newer
 * deployment between the same two chains.
 */
@Command(
    name = "migrate",
    description = {
      "Exchange a bridge's wrapped tokens for those of its successor between the same two chains.",
      "--chain or --dir names the old bridge. With --wait, exit with 0 only if the new tokens"
          + " arrived."
    })
public final class MigrateCommand extends BaseCommand {
  private static final String NATIVE = "native";

  @Option(
      names = "--successor",
      paramLabel = "FILE",
      converter = ChainSource.Successor.class,
      required = true,
      description =
          "A chain file of the new bridge. Give it twice, once for each chain." + ChainSource.HELP)
  private List<Path> successors = List.of();

  @Option(
      names = "--token",
      paramLabel = NATIVE + "|ADDRESS",
      description =
          "The wrapped token or its original; native is the other chain's native token (default:"
              + " ${DEFAULT-VALUE}).")
  private String token = NATIVE;

  @Option(
      names = "--amount",
      paramLabel = "N",
      description = "In whole tokens, as in 1.5 (default: the account's balance).")
  private @Nullable String amount;

  @Option(
      names = "--from",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description =
          "The name or ID of the wrapped token's chain (default: the first where the account holds it).")
  private @Nullable Long from;

  @Option(
      names = "--recipient",
      converter = Converters.Address.class,
      paramLabel = "ADDRESS",
      description =
          "The account that receives the new tokens, or the originals if the successor refunds"
              + " (default: the sender).")
  private @Nullable BridgeAddress recipient;

  @Option(
      names = "--migrator",
      converter = Converters.Address.class,
      paramLabel = "ADDRESS",
      description = "A Migrator on the origin chain; its code is verified (default: deploy one).")
  private @Nullable BridgeAddress migrator;

  @Option(
      names = "--withdraw",
      description = "Only withdraw unused prepaid fees; needs --migrator and --from.")
  private boolean withdraw;

  @Option(names = "--wait", description = "Wait until the new tokens have arrived.")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long --wait waits (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds = 3_600;

  @Mixin private AcceptOption accepted = new AcceptOption();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();
  @Mixin final TransactionOptions.Payment payment = new TransactionOptions.Payment();

  @Override
  public Integer call() throws IOException {
    require(timeoutSeconds > 0, "--timeout " + timeoutSeconds + " must be greater than 0");
    require(
        !withdraw || (migrator != null && from != null), "--withdraw needs --migrator and --from");
    require(
        withdraw || recipient != null || !options.isExporting(),
        "--export needs a --recipient that you control on both chains: a refund is paid on the origin chain, where the Safe may not exist");
    List<ChainFile> next = successorFiles();
    List<ChainFile> old = oldFiles(next);
    AccountKey key = options.open(bridge.testUserKeystore());

    BridgeSuccession bridges =
        new BridgeSuccession(
            EvmDeployment.in(openChains(), old.getFirst()).as(key).chain(),
            EvmDeployment.in(openChains(), old.getLast()).as(key).chain(),
            next.getFirst(),
            next.getLast());
    if (options.executor().hasEnded()) {
      return ExitCode.of(options.executor().ending());
    }
    bridges.verify();
    if (withdraw) {
      return ExitCode.of(options.executor().execute(setup(bridges).planWithdrawal()));
    }
    BridgeAddress named = NATIVE.equals(token) ? BridgeAddress.ZERO : address("--token", token);
    for (BridgeSuccession direction : List.of(bridges, bridges.reversed())) {
      Optional<FollowedTransfers> earlier =
          FollowedTransfers.ofEarlierRun(
              openChains(), direction.holder().file(), direction.holder().wallet().history());
      if (earlier.isPresent()) {
        MessageId firstLeg = earlier.get().transfers().getFirst().id();
        setup(direction).showEarlier(firstLeg);
        return await(firstLeg, direction);
      }
    }
    for (BridgeSuccession direction :
        from == null ? List.of(bridges, bridges.reversed()) : List.of(bridges)) {
      Optional<BridgeAddress> wrapped = direction.wrapped(named);
      if (wrapped.isPresent() && direction.balance(wrapped.get()).signum() > 0) {
        BridgeAddress to = recipient == null ? key.evmAddress() : recipient;
        return migrate(setup(direction), wrapped.get(), to);
      }
    }
    throw new IOException(
        "account "
            + key.evmAddress().toHex()
            + " holds none of the old bridge's wrapped tokens for --token "
            + token
            + (from == null ? "" : " on chain " + from));
  }

  /**
   * Reads the two chain files of the new bridge, given with {@code --successor}. The file of the
   * chain that {@code --from} selects, if any, comes first.
   */
  private List<ChainFile> successorFiles() throws IOException {
    require(successors.size() == 2, "give --successor twice: once for each chain");
    ChainFile one = ChainFile.read(successors.getFirst());
    ChainFile other = ChainFile.read(successors.getLast());
    require(!one.id().equals(other.id()), "both --successor files describe chain " + one.id());
    if (from == null || from == one.id().value()) {
      return List.of(one, other);
    }
    require(from == other.id().value(), "--from " + from + " is not one of the successor's chains");
    return List.of(other, one);
  }

  private List<ChainFile> oldFiles(List<ChainFile> next) throws IOException {
    List<ChainFile> all = bridge.chains(next.getFirst().id().value(), next.getLast().id().value());
    List<ChainFile> old = new ArrayList<>();
    for (ChainFile file : next) {
      List<ChainFile> same = all.stream().filter(one -> one.id().equals(file.id())).toList();
      if (same.size() != 1) {
        throw new IOException(
            "the old bridge needs one file of chain "
                + file.id()
                + ", and has "
                + same.size()
                + ": name it with --chain");
      }
      old.add(same.getFirst());
    }
    return old;
  }

  private int migrate(MigrationSetup setup, BridgeAddress wrapped, BridgeAddress to)
      throws IOException {
    Optional<Migration> migration =
        setup.prepare(
            wrapped,
            Optional.ofNullable(amount).map(text -> decimals -> units(text, decimals)),
            to,
            openChains(),
            accepted.risks(out()));
    if (migration.isEmpty()) {
      return ExitCode.FAILED;
    }

    Execution result = options.executor().execute(migration.get().plans());
    if (!result.isDone()) {
      return ExitCode.of(result);
    }
    setup.showSent(migration.get().firstLeg(), !migration.get().isNative());
    return await(migration.get().firstLeg(), setup.bridges());
  }

  private MigrationSetup setup(BridgeSuccession bridges) throws IOException {
    return new MigrationSetup(bridges, Optional.ofNullable(migrator), this::println);
  }

  private int await(MessageId firstLeg, BridgeSuccession bridges) throws IOException {
    return !wait || hasArrived(firstLeg, bridges) ? ExitCode.OK : ExitCode.FAILED;
  }

  private boolean hasArrived(MessageId firstLeg, BridgeSuccession bridges) throws IOException {
    ArrivalWait waiting =
        new ArrivalWait(openChains(), timeoutSeconds, accepted, out(), options::setRefunded);
    ArrivalWait.Result first =
        waiting.await(List.of(bridges.holder().file(), bridges.origin().file()), firstLeg);
    if (!first.hasArrived()) {
      return false;
    }
    MessageId id = Migration.secondLeg(bridges, firstLeg, first.transaction());
    println("sent " + id + " through the successor; use the successor's chain files to track it");
    return waiting.await(List.of(bridges.newOrigin(), bridges.newHolder()), id).hasArrived();
  }
}
