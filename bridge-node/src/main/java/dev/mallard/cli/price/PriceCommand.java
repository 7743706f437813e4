package dev.mallard.cli.price;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ChainPairParameters;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.TokenChoice;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.operations.flow.price.PriceReview;
import dev.mallard.operations.flow.price.PriceReview.Findings;
import dev.mallard.text.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code mallard price}: compares the fee that senders pay for messages with the cost of delivering
 * them, and changes that fee.
 */
@Command(
    name = "price",
    description = {
      "Show whether the price of messages covers what deliveries cost, or change it.",
      "Without --set it only reads, and needs no key."
    },
    footer = {
      "",
      "A price can at most double or halve in a day, within its range. --set makes the next step:"
          + " repeat it according to the printed schedule.",
      "An administrator with a key sets the price. On a council each validator runs this with its"
          + " bridge key: the first proposes, and the others approve.",
      "With --set it exits with 1 if the account cannot contribute to the target price now.",
      "With --unattended, --set is safe to run from a timer: it stays within the range, skips a"
          + " fall of up to a tenth, changes nothing under a notice of replacement, and exits with 0"
          + " while it waits. It exits with 1 once the range keeps the price too low."
    })
public final class PriceCommand extends BaseCommand {
  @Mixin private ChainPairParameters files = new ChainPairParameters();

  @Option(
      names = "--coin-value",
      converter = Converters.Decimal.class,
      paramLabel = "N",
      description =
          "The value of one native token of the first chain in native tokens of the second. Without"
              + " it, only the break-even rate is shown.")
  private @Nullable BigDecimal coinValue;

  @Option(
      names = "--from",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "The name or ID of the source chain (default: both directions).")
  private @Nullable Long from;

  @Option(
      names = "--wei-per-gas",
      paramLabel = "N",
      description =
          "The target price, in wei of the chain of --from, or else of the first chain (default"
              + " with --coin-value: the higher of the two chains' gas prices over 6 hours, or more if"
              + " the recent deliveries need it). On Algorand a wei is 10^-18 ALGO.")
  private @Nullable BigInteger weiPerGas;

  @Option(
      names = "--message-gas",
      paramLabel = "N",
      description =
          "The target gas overhead charged per message, on top of its own gas limit (default: what"
              + " the two validator sets and the chains' cost of storage need). It is fixed for messages from Algorand.")
  private @Nullable Long messageGas;

  @Option(
      names = "--blocks",
      paramLabel = "N",
      description =
          "Search the last N blocks for the last 64 deliveries (default: 50000; on Algorand at most 1000).")
  private long blocks = 50_000;

  @Option(names = "--set", description = "Set or propose the next step towards the target price.")
  private boolean isSet;

  @Option(
      names = "--unattended",
      description = "With --set and --coin-value: apply the rules for a run from a timer.")
  private boolean isUnattended;

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private JsonOption json = new JsonOption();
  @Mixin private TransactionOptions options = new TransactionOptions();

  @Override
  public Integer call() throws IOException {
    PriceReview.Request request =
        new PriceReview.Request(
            Optional.ofNullable(from),
            Optional.ofNullable(coinValue),
            Optional.ofNullable(weiPerGas),
            Optional.ofNullable(messageGas),
            blocks,
            isUnattended);
    checkOptions(request);
    List<ChainDescriptor> chains = files.descriptors(bridge);
    if (from != null) {
      ChainDescriptor _ = new TokenChoice(this).chain("--from", from, chains);
    }
    Deployment first = openChains().openUnchecked(chains.getFirst());
    Deployment second = openChains().openUnchecked(chains.getLast());
    Comparison.requireNoError(Comparison.compareBindings(first, second));
    if (isSet) {
      return set(first, second, request);
    }
    List<Findings> directions =
        PriceReview.read(first, second, request, json.feedback()).directions();
    return json.render(
        Report.of(PriceText.lines(directions, isSet), PriceJson.of(directions, List.of())));
  }

  private int set(Deployment first, Deployment second, PriceReview.Request request)
      throws IOException {
    PrintWriter text = options.progressWriter();
    PriceReview review = PriceReview.read(first, second, request, json.feedback());
    PriceText.lines(review.directions(), isSet).forEach(text::println);
    PriceUpdater updater =
        new PriceUpdater(options, options.openAccount(), request.isDerived(), isUnattended);
    if (updater.resume(review.directions().stream().map(Findings::stream).toList())) {
      review = PriceReview.read(first, second, request, json.feedback());
      PriceText.lines(review.directions(), isSet).forEach(text::println);
    }
    review.holds().forEach(text::println);
    int exitCode =
        updater.execute(
            review.directions().stream().flatMap(one -> one.change().stream()).toList());
    if (options.executor().exportedFile().isPresent()) {
      return exitCode;
    }
    boolean isOk = exitCode == ExitCode.OK && !review.isHeldTooLow();
    return json.render(
        Report.of(List.of(), PriceJson.of(review.directions(), updater.calls()), isOk));
  }

  private void checkOptions(PriceReview.Request request) {
    require(
        coinValue == null || coinValue.signum() > 0,
        "--coin-value " + coinValue + " must be greater than 0");
    require(
        weiPerGas == null || weiPerGas.signum() >= 0,
        "--wei-per-gas " + weiPerGas + " is negative");
    require(
        messageGas == null
            || (messageGas >= Price.MESSAGE_GAS_MIN && messageGas <= Price.MESSAGE_GAS_MAX),
        ("--message-gas " + messageGas + " is not between ")
            + (Price.MESSAGE_GAS_MIN + " and " + Price.MESSAGE_GAS_MAX));
    require(blocks > 0, "--blocks " + blocks + " must be greater than 0");
    require(
        weiPerGas == null || from != null || coinValue != null,
        "the chains have different native tokens: give --wei-per-gas with --from, or with"
            + " --coin-value");
    require(
        !isSet || request.hasTargetPrice(),
        "--set needs a price: give --coin-value to derive it, or --wei-per-gas, or --message-gas");
    require(
        !isUnattended || (isSet && request.isDerived()),
        "--unattended needs --set and --coin-value, without --wei-per-gas");
    if (!isSet) {
      warnOfUnused("without --set", TransactionOptions.NAMES);
    }
  }
}
