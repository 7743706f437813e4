package dev.mallard.cli.admin;

import dev.mallard.chain.MessageId;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ChainSource;
import dev.mallard.cli.common.CommandGroup;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.input.Amounts;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.gateway.GatewayCredit;
import dev.mallard.operations.evm.gateway.GatewayMessages;
import dev.mallard.operations.evm.gateway.GatewaySetup;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code mallard gateway} command, which deploys and links ERC-7786 gateways, manages the
 * credit with which accounts prepay message fees, and pays for or retries messages.
 */
@Command(
    name = "gateway",
    description = "Manage the ERC-7786 gateway: links, credit, unpaid and failed messages.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "`mallard deploy` installs a gateway and `mallard connect` links it. Start with",
      "`mallard gateway status`; docs/integrate/GATEWAY.md has the guide."
    })
public final class GatewayCommand extends CommandGroup {

  @Override
  public CommandLine withSubcommands() {
    return new CommandLine(this).addSubcommand(new GatewayStatusCommand());
  }

  /**
   * The options that select one of an account's prepaid fee balances (credits) in an ERC-7786
   * gateway: the application whose messages it pays for, and that application's chain.
   */
  static final class CreditOptions {
    @Option(
        names = "--app",
        paramLabel = "ADDRESS",
        required = true,
        converter = Converters.Address.class,
        description = "The contract that sends the messages, such as a token.")
    private BridgeAddress app = BridgeAddress.ZERO;

    @Option(
        names = "--at",
        paramLabel = "CHAIN",
        converter = ChainName.class,
        description = "The name or ID of that contract's chain (default: the first chain).")
    private @Nullable Long at;

    @Mixin private BridgeOptions bridge = new BridgeOptions();
  }

  @Command(
      name = "deploy",
      description = {
        "Add a gateway to a chain's bridge contracts, and write its address into the chain file.",
        "Any account may do this, before or after the hand-over; it becomes the gateway's"
            + " administrator."
      },
      mixinStandardHelpOptions = true)
  int deploy(
      @Parameters(
              paramLabel = "FILE",
              converter = ChainSource.Rewritten.class,
              description = "The chain file written by `mallard deploy`.")
          Path path,
      @Option(
              names = "--replace",
              description =
                  "Deploy even if the file names a gateway. The old gateway keeps its applications,"
                      + " credit and messages.")
          boolean isReplaced,
      @Mixin TransactionOptions options)
      throws IOException {
    ChainFile file = ChainFile.read(path);
    AccountKey key = options.open();
    WritableChain end = open(file, key);
    Optional<Plan> plan =
        new GatewaySetup(this::println).planDeployment(end, file, path, isReplaced);
    if (plan.isEmpty()) {
      return ExitCode.OK;
    }
    Execution result = options.executor().execute(plan.get());
    if (result.isDone()) {
      println(
          "Next, once the other chain has one too: mallard gateway link " + path + " OTHER.toml");
    }
    return ExitCode.of(result);
  }

  @Command(
      name = "link",
      description = {
        "Permanently link two chains' gateways, after verifying their code and the chains'"
            + " connection.",
        "Each gateway's administrator links its own side."
      },
      mixinStandardHelpOptions = true)
  int link(
      @Parameters(
              arity = "2",
              paramLabel = "FILE",
              converter = ChainSource.class,
              description =
                  "The two chain files, each of which names a gateway." + ChainSource.HELP)
          List<Path> paths,
      @Option(
              names = "--seal",
              description =
                  "Once both are linked, irreversibly give up the administrator's role: no further"
                      + " chain can be linked.")
          boolean isSealed,
      @Mixin TransactionOptions options)
      throws IOException {
    List<ChainFile> files =
        List.of(ChainFile.read(paths.getFirst()), ChainFile.read(paths.getLast()));
    AccountKey key = options.open();
    EvmDeployment one = EvmDeployment.in(openChains(), files.getFirst());
    EvmDeployment other = EvmDeployment.in(openChains(), files.getLast());
    List<WritableChain> ends = List.of(one.as(key).chain(), other.as(key).chain());

    GatewaySetup setup = new GatewaySetup(this::println);
    Execution result = options.executor().execute(setup.planLinks(one, other, ends));
    if (result instanceof Execution.OnlyShown && isSealed) {
      println("Once both are linked, --seal gives up this account's administrator role.");
    }
    if (!result.isDone()) {
      return ExitCode.of(result);
    }
    boolean isLinked = setup.showLink(one, other);
    if (!isSealed) {
      return ExitCode.OK;
    }
    if (!isLinked) {
      throw new IOException(
          "nothing was sealed: repeat this command once both gateways are linked");
    }
    return ExitCode.of(options.executor().execute(setup.planSeals(ends)));
  }

  @Command(
      name = "deposit",
      description = {
        "Top up the account's credit for one application.",
        "The credit pays for that application's messages in the account's own transactions, at most"
            + " one message per block."
      },
      mixinStandardHelpOptions = true)
  int deposit(
      @Option(
              names = "--amount",
              paramLabel = "AMOUNT",
              required = true,
              converter = Converters.NativeAmount.class,
              description = "In native tokens, as in 0.05.")
          BigDecimal amount,
      @Mixin CreditOptions credit,
      @Mixin TransactionOptions options,
      @Mixin TransactionOptions.Payment payment)
      throws IOException {
    require(amount.signum() > 0, "--amount " + amount + " must be greater than 0");
    return changeCredit(
        credit,
        options,
        prepaid ->
            options
                .executor()
                .once(prepaid.planDeposit(Amounts.toWei(amount)), List.of("deposit")));
  }

  @Command(
      name = "withdraw",
      description = "Withdraw the account's entire credit for one application.",
      mixinStandardHelpOptions = true)
  int withdraw(@Mixin CreditOptions credit, @Mixin TransactionOptions options) throws IOException {
    return changeCredit(credit, options, GatewayCredit::planWithdrawal);
  }

  private int changeCredit(
      CreditOptions credit, TransactionOptions options, IoFunction<GatewayCredit, Plan> change)
      throws IOException {
    ChainFile file = credit.bridge.at(credit.at).getFirst();
    AccountKey key = options.open(credit.bridge.testUserKeystore());
    WritableChain end = open(file, key);
    if (options.executor().hasEnded()) {
      return ExitCode.of(options.executor().ending());
    }
    GatewayCredit prepaid = GatewayCredit.open(end, credit.app);
    Execution result = options.executor().executeLast(change.apply(prepaid));
    if (result.isDone()) {
      println(prepaid.describe());
    }
    return ExitCode.of(result);
  }

  @Command(
      name = "pay",
      description = "Pay the fee of a message that was sent without credit. Any account may pay.",
      mixinStandardHelpOptions = true)
  int pay(
      @Parameters(
              paramLabel = "HASH",
              description = "The message's send ID, or the hash of the transaction that sent it.")
          String text,
      @Mixin BridgeOptions bridge,
      @Mixin TransactionOptions options)
      throws IOException {
    String hex = text.strip();
    require(
        hex.matches("0[xX]\\p{XDigit}{64}"),
        "'" + text + "' is not a hash: expected 0x and 64 hex digits");
    Hash32 id = Hash32.fromHex("0x" + hex.substring(2));
    List<ChainFile> files =
        bridge.at(null).stream().filter(file -> file.gateway().isPresent()).toList();
    AccountKey key = options.open(bridge.testUserKeystore());
    for (ChainFile file : files) {
      WritableChain end = open(file, key);
      if (options.executor().hasEnded()) {
        return ExitCode.of(options.executor().ending());
      }
      Plan plan =
          GatewayMessages.open(end).planPayment(end.wallet(), id, sent -> println("sent " + sent));
      if (!plan.steps().isEmpty()) {
        return ExitCode.of(options.executor().executeLast(plan));
      }
    }
    throw new IOException(
        "no message of "
            + id.toHex()
            + " waits for its fee in these chains' gateways; see `mallard gateway status`");
  }

  @Command(
      name = "retry",
      description = {
        "Execute a failed message again, at any time.",
        "Any account without code may do this: no Safe, and no EIP-7702 delegation."
      },
      mixinStandardHelpOptions = true)
  int retry(
      @Parameters(paramLabel = "ID", description = "The message, as in 31337-31338-7.") String text,
      @Mixin BridgeOptions bridge,
      @Mixin TransactionOptions options)
      throws IOException {
    MessageId id = messageId(text);
    bridge.requireEvm(id.stream().source().value());
    ChainFile file = bridge.named(id.stream().destination());
    AccountKey key = options.open(bridge.testUserKeystore());
    WritableChain end = open(file, key);
    GatewayMessages messages = GatewayMessages.open(end);
    return ExitCode.of(options.executor().execute(messages.planRetry(end.wallet(), id)));
  }

  private WritableChain open(ChainFile file, AccountKey key) throws IOException {
    return EvmDeployment.in(openChains(), file).as(key).chain();
  }
}
