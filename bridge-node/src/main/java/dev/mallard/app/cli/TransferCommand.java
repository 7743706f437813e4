package dev.mallard.app.cli;

import dev.mallard.certify.BridgeKey;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TimedWait;
import dev.mallard.config.Eip55;
import dev.mallard.setup.BridgeRecords;
import dev.mallard.setup.BridgeRecords.Arrival;
import dev.mallard.setup.ChainClient;
import dev.mallard.setup.ChainEnd;
import dev.mallard.setup.ChainFile;
import dev.mallard.setup.ChainGuide;
import dev.mallard.setup.Quote;
import dev.mallard.setup.Transfer;
import dev.mallard.setup.TransferRequest;
import dev.mallard.setup.Wallet;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code mallard transfer}: sends value across a bridge, any bridge. */
@Command(
    name = "transfer",
    description = {
      "Send native or ERC-20 tokens to another chain. With --wait, exit with 0 only if they arrived."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class TransferCommand implements Callable<Integer> {
  private static final String COIN = "native";

  private static final long MILLIS = 1000;
  private static final long CALL_GAS = 150_000;

  private final Terminal terminal;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--amount",
      paramLabel = "N",
      description = "In whole tokens, as in 1.5 (default: ${DEFAULT-VALUE}).")
  private String amount = "0.001";

  @Option(
      names = "--token",
      paramLabel = COIN + "|ADDRESS",
      description = "The chain's own coin, or an ERC-20 (default: ${DEFAULT-VALUE}).")
  private String token = COIN;

  @Option(
      names = "--recipient",
      paramLabel = "ADDRESS",
      description = "Account on the other chain (default: the sender's own).")
  private @Nullable String recipient;

  @Option(
      names = "--deadline",
      paramLabel = "SECONDS",
      description = "From now; what comes later comes back (default: none).")
  private long deadline;

  @Option(
      names = "--data",
      paramLabel = "0x...",
      description = "Calls the recipient with this; if it reverts, the transfer comes back.")
  private String data = "0x";

  @Option(
      names = "--gas",
      paramLabel = "N",
      description = {
        "Gas for the recipient's code, which is called then, even without --data (default: 150000 with",
        "--data, else none)."
      })
  private @Nullable Long gas;

  @Option(names = "--wait", description = "Waits until it has arrived or is on its way back.")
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

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private WorkOptions options = new WorkOptions();

  /**
   * @param terminal who is asked
   */
  public TransferCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    require(timeoutSeconds > 0, "--timeout " + timeoutSeconds + " is not above 0");
    List<ChainFile> chains = ordered(bridge.chains());
    BridgeKey key = options.open(terminal, bridge.user());
    try (ChainClient source = ChainClient.connect(chains.getFirst())) {
      ChainEnd here = new ChainEnd(chains.getFirst(), source, Wallet.open(source, key));
      TransferRequest request = request(here, key);
      Transfer transfer = new Transfer(here, chains.getLast(), request);
      out.println(
          "The fee is " + WorkOptions.coins(transfer.fee()) + " native tokens; gas comes on top.");
      if (!mayBeSent(request, chains, key.address(), out)) {
        return ExitCode.FAILED;
      }
      WorkOptions.End end = options.carryOut(List.of(transfer.work()), terminal, out);
      if (end != WorkOptions.End.DONE) {
        return end == WorkOptions.End.REFUSED ? ExitCode.FAILED : ExitCode.OK;
      }
      out.println("sent " + transfer.id());
      out.flush();
      return wait ? awaitOutcome(chains, transfer.id(), out) : ExitCode.OK;
    }
  }

  /** Shows what it would meet. What would fail is not sent; a chain that is away says nothing. */
  private static boolean mayBeSent(
      TransferRequest request, List<ChainFile> chains, BridgeAddress sender, PrintWriter out) {
    try (ChainGuide guide = ChainGuide.open(chains)) {
      List<Quote.Warning> warnings =
          guide
              .quote(request.asked(sender, chains.getFirst().id(), chains.getLast().id()))
              .warnings();
      warnings.forEach(warning -> out.println("  " + warning.text() + " " + warning.remedy()));
      out.flush();
      return warnings.stream().noneMatch(Quote.Warning::isFatal);
    } catch (IOException away) {
      out.println("  " + away.getMessage() + ": what waits for it there is not known.");
      out.flush();
      return true;
    }
  }

  /** Source and destination, as {@code --from} and {@code --to} say. */
  private List<ChainFile> ordered(List<ChainFile> chains) {
    ChainFile source =
        from != null
            ? chain("--from", from, chains)
            : chains.stream().filter(chain -> !isOf(chain, to)).findFirst().orElseThrow();
    ChainFile destination =
        to != null
            ? chain("--to", to, chains)
            : chains.stream().filter(chain -> !chain.equals(source)).findFirst().orElseThrow();
    require(!source.equals(destination), "--from and --to name the same chain: name two");
    return List.of(source, destination);
  }

  private static boolean isOf(ChainFile chain, @Nullable Long id) {
    return id != null && chain.id().value() == id;
  }

  private ChainFile chain(String option, Long id, List<ChainFile> chains) {
    return chains.stream()
        .filter(chain -> isOf(chain, id))
        .findFirst()
        .orElseThrow(() ->
            new ParameterException(
                spec.commandLine(),
                option
                    + " "
                    + id
                    + " is none of the chains here: "
                    + chains.stream().map(ChainFile::id).toList()));
  }

  private TransferRequest request(ChainEnd here, BridgeKey key) throws IOException {
    Bytes call = bytes();
    BridgeAddress sent = COIN.equals(token) ? BridgeAddress.ZERO : address("--token", token);
    BigInteger units = amount().movePointRight(here.decimals(sent)).toBigInteger();
    require(units.signum() > 0, "--amount " + amount + " is not above 0");
    require(deadline >= 0, "--deadline " + deadline + " is in the past");
    return new TransferRequest(
        sent,
        units,
        recipient == null ? key.address() : address("--recipient", recipient),
        deadline == 0 ? 0 : System.currentTimeMillis() / MILLIS + deadline,
        gas != null ? gas : call.isEmpty() ? 0 : CALL_GAS,
        call);
  }

  private BigDecimal amount() {
    require(
        amount.matches("[0-9]{1,40}(\\.[0-9]{1,40})?"),
        "--amount '" + amount + "' is no number; write it as in 1.5");
    return new BigDecimal(amount);
  }

  private BridgeAddress address(String option, String text) {
    return Eip55.read(text)
        .orElseThrow(() ->
            new ParameterException(spec.commandLine(), option + " '" + text + "' is no address"));
  }

  private Bytes bytes() {
    try {
      require(data.startsWith("0x"), "--data '" + data + "' doesn't begin with 0x");
      return Bytes.fromHexString(data);
    } catch (IllegalArgumentException notHex) {
      throw new ParameterException(
          spec.commandLine(), "--data '" + data + "' is not hexadecimal", notHex);
    }
  }

  private void require(boolean holds, String mistake) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), mistake);
    }
  }

  /** A chain that does not answer delays the answer; the transfer goes on without it. */
  private int awaitOutcome(List<ChainFile> chains, MessageId id, PrintWriter out) {
    TimedWait waiting =
        new TimedWait(
            Duration.ofSeconds(timeoutSeconds), WorkOptions.progress(out), InstantSource.system());
    String inFlight = "waiting for chain " + chains.getLast().id() + " to execute it";
    String status = inFlight;
    boolean isTold = false;
    while (waiting.pause(status)) {
      try (BridgeRecords records = BridgeRecords.open(chains.getFirst(), chains.getLast())) {
        Optional<Arrival> arrival = records.arrival(id);
        while (arrival.isEmpty() && waiting.pause(inFlight)) {
          arrival = records.arrival(id);
        }
        if (arrival.isPresent()) {
          return end(arrival.get(), out);
        }
      } catch (IOException away) {
        if (!isTold) {
          isTold = true;
          out.println("  " + away.getMessage());
          out.println(
              "  It is sent and not lost: don't send it again. Waiting until the chain answers …");
          out.flush();
        }
        status = String.valueOf(away.getMessage());
      }
    }
    out.println("not there after " + timeoutSeconds + " s; it is not lost");
    out.println("Where it is:  mallard message " + id);
    out.flush();
    return ExitCode.FAILED;
  }

  private static int end(Arrival arrival, PrintWriter out) {
    boolean isExecuted = arrival.outcome() == Outcome.EXECUTED;
    out.println("  " + arrival.outcome().name().toLowerCase(Locale.ROOT));
    if (!isExecuted) {
      out.println(
          "  it comes back by itself"
              + (arrival.reason().isEmpty() ? "" : ": " + arrival.reason()));
    }
    out.flush();
    return isExecuted ? ExitCode.OK : ExitCode.FAILED;
  }
}
