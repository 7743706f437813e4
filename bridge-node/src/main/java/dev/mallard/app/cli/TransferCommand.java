package dev.mallard.app.cli;

import dev.mallard.certify.BridgeKey;
import dev.mallard.setup.ChainClient;
import dev.mallard.setup.ChainEnd;
import dev.mallard.setup.ChainFile;
import dev.mallard.setup.ChainGuide;
import dev.mallard.setup.Quote;
import dev.mallard.setup.QuoteRequest;
import dev.mallard.setup.Transfer;
import dev.mallard.setup.TransferRequest;
import dev.mallard.setup.Wallet;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.util.List;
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
    typed().require(timeoutSeconds > 0, "--timeout " + timeoutSeconds + " is not above 0");
    List<ChainFile> chains = ordered(bridge.chains());
    BridgeKey key = options.open(terminal, bridge.user());
    try (ChainClient source = ChainClient.connect(chains.getFirst())) {
      ChainEnd here = new ChainEnd(chains.getFirst(), source, Wallet.open(source, key));
      TransferRequest request = request(here, key);
      Transfer transfer = new Transfer(here, chains.getLast(), request);
      out.println(
          "The fee is " + WorkOptions.coins(transfer.fee()) + " native tokens; gas comes on top.");
      QuoteRequest asked =
          request.asked(key.address(), chains.getFirst().id(), chains.getLast().id());
      if (!mayBeSent(transfer, asked, chains, out)) {
        return ExitCode.FAILED;
      }
      WorkOptions.End end = options.carryOut(List.of(transfer.work()), terminal, out);
      if (end != WorkOptions.End.DONE) {
        return end == WorkOptions.End.REFUSED ? ExitCode.FAILED : ExitCode.OK;
      }
      out.println("sent " + transfer.id());
      out.flush();
      boolean isWell =
          !wait || new ArrivalWait(timeoutSeconds, out).executed(chains, transfer.id()).isPresent();
      return isWell ? ExitCode.OK : ExitCode.FAILED;
    }
  }

  /** Shows what it would meet. What would fail is not sent. */
  private static boolean mayBeSent(
      Transfer transfer, QuoteRequest asked, List<ChainFile> chains, PrintWriter out)
      throws IOException {
    List<Quote.Warning> warnings;
    try (ChainGuide guide = ChainGuide.open(chains)) {
      warnings = guide.quote(asked).warnings();
    } catch (IOException away) {
      out.println("  " + away.getMessage() + ": what waits for it there is not known.");
      warnings = transfer.localWarnings();
    }
    return show(warnings, out);
  }

  /** Prints warnings; whether none of them is fatal. */
  static boolean show(List<Quote.Warning> warnings, PrintWriter out) {
    warnings.forEach(warning -> out.println("  " + warning.text() + " " + warning.remedy()));
    out.flush();
    return warnings.stream().noneMatch(Quote.Warning::isFatal);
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
    typed().require(!source.equals(destination), "--from and --to name the same chain: name two");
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
    BridgeAddress sent =
        COIN.equals(token) ? BridgeAddress.ZERO : typed().address("--token", token);
    BigInteger units = typed().units(amount, here.decimals(sent));
    typed().require(deadline >= 0, "--deadline " + deadline + " is in the past");
    return new TransferRequest(
        sent,
        units,
        recipient == null ? key.address() : typed().address("--recipient", recipient),
        deadline == 0 ? 0 : System.currentTimeMillis() / MILLIS + deadline,
        gas != null ? gas : call.isEmpty() ? 0 : CALL_GAS,
        call);
  }

  private Bytes bytes() {
    try {
      typed().require(data.startsWith("0x"), "--data '" + data + "' doesn't begin with 0x");
      return Bytes.fromHexString(data);
    } catch (IllegalArgumentException notHex) {
      throw new ParameterException(
          spec.commandLine(), "--data '" + data + "' is not hexadecimal", notHex);
    }
  }

  private Arguments typed() {
    return new Arguments(spec);
  }
}
