package dev.mallard.app.cli.holder;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.BridgeOptions;
import dev.mallard.app.cli.Converters;
import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.HaltReports;
import dev.mallard.app.cli.JsonOption;
import dev.mallard.app.cli.NodeUrlOptions;
import dev.mallard.app.cli.TokenChoice;
import dev.mallard.app.cli.TransactionOptions;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Erc20Metadata;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.transfer.QuoteService;
import dev.mallard.evm.transfer.TokenCatalog;
import dev.mallard.evm.transfer.Transfer;
import dev.mallard.evm.transfer.TransferCalls;
import dev.mallard.evm.transfer.TransferCalls.Call;
import dev.mallard.evm.transfer.TransferRequest;
import dev.mallard.evm.transfer.TransferSent;
import dev.mallard.guide.Quote;
import dev.mallard.keys.BridgeKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mallard transfer}: sends native or ERC-20 tokens across a bridge. */
@Command(
    name = "transfer",
    description = {
      "Send native or ERC-20 tokens to another chain. With --wait, exit with 0 only if the"
          + " recipient has them.",
      "Refuses if the chains show a reorg or a forgery, or a node (--node, --config) reports a halt"
          + " for a reorg.",
      "For a Safe or another smart account, --sender prints the calls, and --follow finds the"
          + " transfer."
    })
public final class TransferCommand extends BaseCommand {
  private static final String NATIVE = TokenChoice.NATIVE;
  private static final List<String> KEY_OPTIONS = List.of("--key", "--password-file");
  private static final List<String> NEW_TRANSFER_OPTIONS =
      List.of("--amount", "--token", "--recipient", "--deadline", "--data", "--gas", "--to");

  private static final long MILLIS_PER_SECOND = 1000;
  private static final long CALL_GAS = 150_000;

  private final TokenChoice choice = new TokenChoice(this);

  @Option(
      names = "--amount",
      paramLabel = "N",
      description = "In whole tokens, as in 1.5 (default: ${DEFAULT-VALUE}).")
  private String amount = "0.001";

  @Option(
      names = "--token",
      paramLabel = NATIVE + "|ADDRESS|SYMBOL",
      description = "The chain's native token, or an ERC-20 token (default: ${DEFAULT-VALUE}).")
  private String token = NATIVE;

  @Option(
      names = "--recipient",
      paramLabel = "ADDRESS",
      description = "Account on the other chain (default: the sender's own).")
  private @Nullable String recipient;

  @Option(
      names = "--deadline",
      paramLabel = "SECONDS",
      description = "Seconds from now; a transfer that arrives later is refunded (default: none).")
  private long deadline;

  @Option(
      names = "--data",
      paramLabel = "0x...",
      description =
          "Call the recipient with this data; if the call reverts, the transfer is refunded.")
  private String data = "0x";

  @Option(
      names = "--gas",
      paramLabel = "N",
      description = {
        "Call the recipient with this gas limit, even without --data (default: 150000 with --data,"
            + " otherwise no call)."
      })
  private @Nullable Long gas;

  @Option(
      names = "--wait",
      description =
          "Wait until the transfer has arrived, has failed, or is delayed by a pause or a rate"
              + " limit.")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long --wait waits (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds = 600;

  @Option(
      names = "--from",
      paramLabel = "CHAIN",
      description = "Chain id to send from (default: the first chain).")
  private @Nullable Long from;

  @Option(
      names = "--to",
      paramLabel = "CHAIN",
      description = "Chain id to send to (default: the first other chain).")
  private @Nullable Long to;

  @Option(
      names = "--sender",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description =
          "Send nothing, and print the calls that this account must make; needs --recipient. With"
              + " --follow, only this account's transfers.")
  private @Nullable BridgeAddress sender;

  @Option(
      names = "--follow",
      paramLabel = "HASH",
      description = "Send nothing, and find the transfers in a mined transaction.")
  private @Nullable String followed;

  @Mixin private JsonOption output = new JsonOption();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeUrlOptions nodes = new NodeUrlOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  @Override
  public Integer call() throws IOException {
    require(timeoutSeconds > 0, "--timeout " + timeoutSeconds + " must be greater than 0");

    TransferReport report = new TransferReport(options.progressWriter());
    boolean isSuccess;
    if (followed != null) {
      isSuccess = follow(followed.strip(), report);
    } else if (sender != null) {
      isSuccess = printCalls(sender, report);
    } else {
      isSuccess = send(report);
    }
    output.print(report.json());
    return isSuccess ? ExitCode.OK : ExitCode.FAILED;
  }

  private boolean send(TransferReport report) throws IOException {
    List<ChainFile> chains = sourceAndDestination(bridge.chains(from, to));
    BridgeKey key = options.open(bridge.testUserKeystore());
    try (ChainClient source = ChainClient.connect(chains.getFirst())) {
      WritableChain sourceChain =
          new WritableChain(chains.getFirst(), source, Wallet.open(source, key));
      TransferRequest request = request(chains, source, key.address());
      List<Call> calls = plan(chains, source, request, key.address(), report);
      if (calls.isEmpty()) {
        return false;
      }
      Transfer transfer = new Transfer(sourceChain, chains.getLast(), request);
      TransactionOptions.Result result = options.execute(transfer.plan(calls));
      return result.isDone()
          ? track(chains.getFirst(), List.of(transfer.sent()), chains, report)
          : result == TransactionOptions.Result.ONLY_SHOWN;
    }
  }

  private boolean printCalls(BridgeAddress account, TransferReport report) throws IOException {
    refuse(KEY_OPTIONS, "--sender");
    require(!wait, "--sender sends nothing: wait afterwards, with --follow HASH --wait");
    require(
        recipient != null,
        "--sender needs --recipient: a smart account's address may have no owner on the other"
            + " chain");
    List<ChainFile> chains = sourceAndDestination(bridge.chains(from, to));
    try (ChainClient source = ChainClient.connect(chains.getFirst())) {
      List<Call> calls = plan(chains, source, request(chains, source, account), account, report);
      if (!calls.isEmpty()) {
        report.printCalls(account.toHex(), chains.getFirst(), calls);
      }
      return !calls.isEmpty();
    }
  }

  private boolean follow(String hash, TransferReport report) throws IOException {
    refuse(KEY_OPTIONS, "--follow");
    refuse(NEW_TRANSFER_OPTIONS, "--follow");
    refuse(NodeUrlOptions.NAMES, "--follow");
    require(
        hash.matches("(?i)0x[0-9a-f]{64}"),
        "--follow '" + hash + "' is not a transaction hash: expected 0x and 64 hex digits");
    List<ChainFile> chains = bridge.chains(from, to);
    for (ChainFile source : from == null ? chains : List.of(choice.chain("--from", from, chains))) {
      Optional<List<TransferSent>> found = TransferSent.find(source, hash.toLowerCase(Locale.ROOT));
      if (found.isPresent()) {
        List<TransferSent> sent =
            found.get().stream()
                .filter(one -> sender == null || one.sender().equals(sender))
                .toList();
        if (sent.isEmpty()) {
          throw new IOException(
              ("transaction " + hash + " sent nothing over this bridge")
                  + (sender == null ? "" : " for " + sender.toHex())
                  + ": the account's call may have reverted within it");
        }
        return track(source, sent, chains, report);
      }
    }
    throw new IOException(
        ("none of the known chains has mined transaction " + hash)
            + ": give the hash that a block explorer shows, not that of a Safe transaction or a"
            + " user operation");
  }

  private void refuse(List<String> names, String mode) {
    for (String name : names) {
      require(!isGiven(name), name + " has no meaning with " + mode + ", which sends nothing");
    }
  }

  /**
   * Reports the sent transfers and, with {@code --wait}, waits for each. Returns false if an
   * awaited transfer did not arrive.
   */
  private boolean track(
      ChainFile source, List<TransferSent> all, List<ChainFile> chains, TransferReport report)
      throws IOException {
    ArrivalWait waiting = new ArrivalWait(timeoutSeconds, report.out());
    boolean isSuccess = true;
    for (TransferSent sent : all) {
      report.sent(source, sent);
      ArrivalWait.Result result = ArrivalWait.Result.IN_FLIGHT;
      if (wait) {
        RsmId other = sent.id().stream().destination();
        ChainFile destination =
            ChainFile.find(chains, other)
                .orElseThrow(
                    () -> new IOException("give the file of chain " + other + " with --chain"));
        result = waiting.await(List.of(source, destination), sent.id());
        isSuccess &= result.hasArrived();
      }
      report.recordResult(sent, result);
    }
    return isSuccess;
  }

  /**
   * Prints the fee and any warnings, and returns the calls that make the transfer; empty if a
   * warning is fatal.
   */
  private List<Call> plan(
      List<ChainFile> chains,
      ChainClient source,
      TransferRequest request,
      BridgeAddress account,
      TransferReport report)
      throws IOException {
    DeployedChain sourceChain = new DeployedChain(chains.getFirst(), source);
    TransferCalls calls = new TransferCalls(sourceChain, chains.getLast(), request, account);
    report.fee(chains.getFirst(), calls.fee());
    List<Quote.Warning> warnings;
    try (QuoteService quotes = QuoteService.open(chains)) {
      warnings =
          quotes
              .quote(request.toQuoteRequest(account, chains.getFirst().id(), chains.getLast().id()))
              .warnings();
    } catch (IOException unreachable) {
      report
          .out()
          .println("  " + unreachable.getMessage() + ": the destination could not be checked.");
      warnings = calls.localWarnings();
    }
    boolean isPossible = report.warnings(warnings);
    isPossible &= report.warnings(streamWarnings(sourceChain, chains.getLast(), request.token()));
    if (!isPossible) {
      report.out().println("Nothing was sent.");
    }
    List<Call> planned = isPossible ? calls.list() : List.of();
    report.calls(planned);
    return planned;
  }

  private List<Quote.Warning> streamWarnings(
      DeployedChain source, ChainFile destination, BridgeAddress sent) throws IOException {
    return StreamWarnings.read(
        source.file(),
        destination,
        !source.isWrappedFrom(destination, sent),
        HaltReports.read(nodes, bridge.folder(), source.file(), destination));
  }

  /**
   * Returns the source and destination chains, in that order, as selected by {@code --from} and
   * {@code --to}.
   */
  private List<ChainFile> sourceAndDestination(List<ChainFile> chains) {
    ChainFile source =
        from != null
            ? choice.chain("--from", from, chains)
            : chains.stream().filter(chain -> !hasId(chain, to)).findFirst().orElseThrow();
    ChainFile destination =
        to != null
            ? choice.chain("--to", to, chains)
            : chains.stream().filter(chain -> !chain.equals(source)).findFirst().orElseThrow();
    require(!source.equals(destination), "--from and --to name the same chain: name two");
    return List.of(source, destination);
  }

  private static boolean hasId(ChainFile chain, @Nullable Long id) {
    return id != null && chain.id().value() == id;
  }

  /** Returns the address of the selected token on the source chain. */
  private BridgeAddress token(List<ChainFile> chains) throws IOException {

    Optional<BridgeAddress> address = choice.address("--token", token);
    if (address.isPresent()) {
      return address.get();
    }
    try (TokenCatalog catalog = TokenCatalog.open(chains)) {
      List<TokenCatalog.Entry> crossing =
          catalog.withSymbol(token.strip()).stream()
              .filter(entry -> !entry.wrapped().isEmpty())
              .toList();
      return choice.only("--token", token, crossing).at(chains.getFirst().id()).orElseThrow();
    }
  }

  /**
   * Returns a token's number of decimals. If the token's contract does not report it, returns the
   * number with which the bridge created the corresponding wrapped token.
   */
  private static int decimals(List<ChainFile> chains, ChainClient source, BridgeAddress token)
      throws IOException {
    OptionalInt reported =
        Erc20Metadata.read(new DeployedChain(chains.getFirst(), source), token).decimals();
    if (reported.isPresent()) {
      return reported.getAsInt();
    }
    try (TokenCatalog catalog = TokenCatalog.open(chains)) {
      return catalog.withAddress(token).stream()
          .filter(entry -> entry.at(chains.getFirst().id()).equals(Optional.of(token)))
          .flatMapToInt(entry -> entry.metadata().decimals().stream())
          .findFirst()
          .orElseThrow(() ->
              new IOException(
                  ChainText.token(chains.getFirst(), token)
                      + " is not a token of this bridge: see `mallard token list`"));
    }
  }

  private TransferRequest request(List<ChainFile> chains, ChainClient source, BridgeAddress account)
      throws IOException {
    Bytes call = callData();
    BridgeAddress sent = token(chains);
    BigInteger units = units(amount, decimals(chains, source, sent));
    require(
        gas == null || (gas >= 0 && gas <= Integer.MAX_VALUE),
        "--gas " + gas + " is not a valid amount of gas");
    require(deadline >= 0, "--deadline " + deadline + " is in the past");
    return new TransferRequest(
        sent,
        units,
        recipient == null ? account : address("--recipient", recipient),
        deadline == 0 ? 0 : System.currentTimeMillis() / MILLIS_PER_SECOND + deadline,
        gas != null ? gas : call.isEmpty() ? 0 : CALL_GAS,
        call);
  }

  private Bytes callData() {
    try {
      require(data.startsWith("0x"), "--data '" + data + "' doesn't begin with 0x");
      return Bytes.fromHexString(data);
    } catch (IllegalArgumentException notHex) {
      throw usageError("--data '" + data + "' is not hexadecimal");
    }
  }
}
