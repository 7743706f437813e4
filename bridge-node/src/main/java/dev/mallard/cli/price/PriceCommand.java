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
import dev.mallard.operations.flow.connect.MessagePrice;
import dev.mallard.operations.flow.price.PriceChange;
import dev.mallard.operations.flow.price.PriceTarget;
import dev.mallard.operations.flow.price.StreamPrice;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.ArrayList;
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

  /** Why an unattended run does not set a price in full. */
  private final List<String> holds = new ArrayList<>();

  private boolean isHeldTooLow;

  @Override
  public Integer call() throws IOException {
    checkOptions();
    List<ChainDescriptor> chains = files.descriptors(bridge);
    if (from != null) {
      ChainDescriptor _ = new TokenChoice(this).chain("--from", from, chains);
    }
    Deployment first = openChains().openUnchecked(chains.getFirst());
    Deployment second = openChains().openUnchecked(chains.getLast());
    Comparison.requireNoError(Comparison.compareBindings(first, second));
    List<PriceJson.Findings> directions = read(first, second);
    PrintWriter text = isSet ? options.progressWriter() : json.text();
    PriceText.lines(directions, isSet).forEach(text::println);
    if (!isSet) {
      json.print(PriceJson.of(directions, List.of()));
      return ExitCode.OK;
    }
    PriceUpdater updater =
        new PriceUpdater(options, options.openAccount(), isDerived(), isUnattended);
    if (updater.resume(directions.stream().map(PriceJson.Findings::stream).toList())) {
      directions = read(first, second);
      PriceText.lines(directions, isSet).forEach(text::println);
    }
    holds.forEach(text::println);
    int exitCode =
        updater.execute(directions.stream().flatMap(one -> one.change().stream()).toList());
    if (options.executor().exportedFile().isPresent()) {
      return exitCode;
    }
    json.print(PriceJson.of(directions, updater.calls()));
    return exitCode == ExitCode.OK && isHeldTooLow ? ExitCode.FAILED : exitCode;
  }

  private void checkOptions() {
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
        !isSet || hasTargetPrice(),
        "--set needs a price: give --coin-value to derive it, or --wei-per-gas, or --message-gas");
    require(
        !isUnattended || (isSet && isDerived()),
        "--unattended needs --set and --coin-value, without --wei-per-gas");
    if (!isSet) {
      warnOfUnused("without --set", TransactionOptions.NAMES);
    }
  }

  private boolean hasTargetPrice() {
    return coinValue != null || weiPerGas != null || messageGas != null;
  }

  /**
   * Returns whether the target price is derived from current gas prices, and so differs from run to
   * run.
   */
  private boolean isDerived() {
    return coinValue != null && weiPerGas == null;
  }

  private List<PriceJson.Findings> read(Deployment first, Deployment second) throws IOException {
    holds.clear();
    isHeldTooLow = false;
    List<PriceJson.Findings> directions = new ArrayList<>();
    for (Deployment source : List.of(first, second)) {
      if (from != null && source.id().value() != from) {
        continue;
      }
      boolean isFirst = source.equals(first);
      StreamPrice stream = StreamPrice.read(source, isFirst ? second : first, blocks);
      Optional<BigDecimal> rate =
          Optional.ofNullable(coinValue)
              .map(value -> isFirst ? value : BigDecimal.ONE.divide(value, MathContext.DECIMAL128));
      Optional<PriceChange> change =
          hasTargetPrice()
              ? Optional.of(plan(stream, targetPrice(stream, rate, isFirst)))
              : Optional.empty();
      directions.add(new PriceJson.Findings(stream, rate, change));
    }
    return directions;
  }

  private PriceChange plan(StreamPrice stream, Price target) throws IOException {
    if (!isUnattended) {
      return PriceChange.plan(stream, target);
    }
    String name = "The price on " + stream.source().label();
    if (PriceTarget.isUnderNotice(stream.source(), stream.destination().id())
        || PriceTarget.isUnderNotice(stream.destination(), stream.source().id())) {
      holds.add(name + " stays as it is while a replacement of a validator set is announced.");
      return PriceTarget.plan(stream, stream.price());
    }
    PriceChange change = PriceTarget.plan(stream, target);
    if (change.schedule().wanted().weiPerGas().compareTo(target.weiPerGas()) < 0) {
      isHeldTooLow |= change.schedule().steps().isEmpty();
      holds.add(
          (name + " stays within its range, although gas prices ask for " + target.text())
              + ". To move the range, run this without --unattended.");
    }
    return change;
  }

  private Price targetPrice(StreamPrice stream, Optional<BigDecimal> rate, boolean isFirst)
      throws IOException {
    long gas = messageGas == null ? stream.terms().usualMessageGas() : messageGas;
    require(
        !stream.rules().isMessageGasFixed() || gas == stream.price().messageGas(),
        ("--message-gas: "
                + stream.source().label()
                + " has fixed it at "
                + stream.price().messageGas())
            + ": omit it, or name the other chain with --from");
    BigInteger wei = stream.price().weiPerGas();
    if (weiPerGas != null) {
      wei =
          from == null && !isFirst && coinValue != null
              ? new MessagePrice(new BigDecimal(weiPerGas), coinValue).onSecond()
              : weiPerGas;
    } else if (rate.isPresent()) {
      BigInteger destinationWei = PriceTarget.gasPrice(stream.destination());
      wei =
          MessagePrice.covering(PriceTarget.gasPrice(stream.source()), destinationWei, rate.get())
              .onFirst()
              .max(stream.breakEvenWei(gas, rate.get(), destinationWei));
    }
    require(
        wei.compareTo(stream.rules().max()) <= 0,
        (wei + " wei per gas is more than the Outbox of " + stream.source().label())
            + " can charge: check --coin-value and --wei-per-gas");
    BigInteger least = stream.weiPerGasMin(rate);
    require(
        wei.compareTo(least.min(stream.price().weiPerGas())) >= 0,
        (wei + " wei per gas on " + stream.source().label() + " does not cover the minimum")
            + " transaction fees, so senders could drain the validators' accounts and block the stream:"
            + (" give at least " + least + ", or only --coin-value"));
    return new Price(stream.rules().roundUp(wei), gas);
  }
}
