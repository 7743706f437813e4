package dev.mallard.app.cli.holder;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.BridgeOptions;
import dev.mallard.app.cli.Converters;
import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.JsonOption;
import dev.mallard.app.cli.TransactionOptions;
import dev.mallard.app.cli.WritableChains;
import dev.mallard.chain.MessageId;
import dev.mallard.config.input.PastedText;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.transfer.Claimables;
import dev.mallard.evm.transfer.DelayedPayouts;
import dev.mallard.evm.transfer.DelayedPayouts.Payout;
import dev.mallard.keys.BridgeKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mallard release}: lists or pays the payouts that a pause or a rate limit has delayed. */
@Command(
    name = "release",
    description = {
      "List or pay the payouts that a pause or a rate limit has delayed.",
      "Any account may pay the gas; tokens go only to each payout's recipient."
    },
    footer = {"", "Exits with 1 if the named payout cannot be released, or if a chain fails."})
public final class ReleaseCommand extends BaseCommand {

  @Parameters(
      paramLabel = "ID",
      arity = "0..1",
      description =
          "A transfer, as in 31337-31338-7, or a payout's number (default: all that are ready).")
  private @Nullable String text;

  @Option(
      names = "--at",
      paramLabel = "CHAIN",
      description = "The id of the chain that pays (default: every known chain).")
  private @Nullable Long at;

  @Option(names = "--list", description = "Only list the payouts; needs no key.")
  private boolean isListing;

  @Option(
      names = "--to",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description =
          "Pay this account instead. Needs the payout's number, and its recipient's --key.")
  private @Nullable BridgeAddress to;

  @Mixin private JsonOption json = new JsonOption();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  private Optional<BigInteger> number = Optional.empty();
  private Optional<MessageId> transfer = Optional.empty();
  private final List<Listed> listed = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private boolean isAnyFound;
  private boolean isRefused;

  record Report(boolean ok, List<Listed> payouts, List<String> errors) {}

  record Listed(
      RsmId chain,
      BigInteger number,
      long remote,
      long index,
      String token,
      BigInteger amount,
      String recipient,
      boolean ready,
      Optional<Instant> readyAt,
      Optional<String> obstacle) {}

  @Override
  public Integer call() throws IOException {
    List<ChainFile> files = chains();
    Optional<BridgeKey> key =
        isListing ? Optional.empty() : Optional.of(options.open(bridge.testUserKeystore()));
    for (ChainFile file : files) {
      try (ChainClient client = WritableChains.connect(file)) {
        DeployedChain chain = new DeployedChain(file, client);
        List<Payout> payouts = find(chain);
        isAnyFound |= !payouts.isEmpty();
        if (key.isPresent()) {
          release(new DelayedPayouts(chain), payouts, Wallet.open(client, key.get()));
        } else {
          list(chain, payouts);
        }
      } catch (IOException failure) {
        if (text != null) {
          throw failure;
        }
        errors.add("chain " + file.id() + ": " + failure.getMessage());
        err().println("mallard: " + errors.getLast());
      }
    }
    if (!isAnyFound && errors.isEmpty()) {
      json.printText(
          text == null
              ? "No payout is waiting."
              : "No payout is waiting for "
                  + text
                  + ": it has not arrived, or was paid or cancelled.");
    }
    json.print(new Report(errors.isEmpty(), listed, errors));
    boolean isMissing = text != null && !isAnyFound && !isListing;
    return errors.isEmpty() && !isRefused && !isMissing ? ExitCode.OK : ExitCode.FAILED;
  }

  /** Parses and validates the arguments, and returns the chains that may hold the payouts. */
  private List<ChainFile> chains() throws IOException {
    Optional<String> typed = Optional.ofNullable(text).map(PastedText::trim);
    number = typed.filter(id -> id.matches("[0-9]{1,19}")).map(BigInteger::new);
    transfer = typed.filter(id -> number.isEmpty()).map(id -> messageId(id));
    require(isListing || !json.isChosen(), "--json requires --list");
    require(
        to == null || (number.isPresent() && !isListing),
        "--to needs a payout's number, and no --list");
    if (isListing) {
      warnOfUnused("with --list", TransactionOptions.NAMES);
    }
    List<ChainFile> files = bridge.at(at);
    require(
        number.isEmpty() || files.size() == 1,
        "each chain numbers its own payouts: name one with --at");
    if (transfer.isEmpty()) {
      return files;
    }
    List<ChainFile> ends = bridge.of(transfer.get()).stream().filter(files::contains).toList();
    require(!ends.isEmpty(), "--at " + at + " is not a chain of " + transfer.get());
    return ends;
  }

  private List<Payout> find(DeployedChain chain) throws IOException {
    if (transfer.isEmpty()) {
      return new DelayedPayouts(chain)
          .waiting().stream()
              .filter(payout -> number.map(payout.number()::equals).orElse(true))
              .toList();
    }
    ChainFile source = bridge.of(transfer.get()).getFirst();
    try (ChainClient client = WritableChains.connect(source)) {
      return Claimables.payouts(transfer.get(), new DeployedChain(source, client), chain);
    }
  }

  private void release(DelayedPayouts delayed, List<Payout> payouts, Wallet payer)
      throws IOException {
    Optional<BridgeAddress> alternateRecipient = Optional.ofNullable(to);
    List<Payout> ready = new ArrayList<>();
    for (Payout payout : payouts) {
      Optional<String> obstacle = delayed.obstacle(payout, payer.address(), alternateRecipient);
      if (obstacle.isEmpty() && text == null) {
        obstacle = delayed.obstacle(payout);
      }
      if (obstacle.isEmpty()) {
        ready.add(payout);
      } else {
        isRefused |= text != null;
        json.printText(delayed.describeObstacle(payout, obstacle.get()));
      }
    }
    TransactionPlan plan = delayed.planRelease(ready, payer, alternateRecipient);
    isRefused |= options.execute(plan) == TransactionOptions.Result.REFUSED;
  }

  private void list(DeployedChain chain, List<Payout> payouts) throws IOException {
    DelayedPayouts delayed = new DelayedPayouts(chain);
    for (Payout payout : payouts) {
      Optional<String> obstacle = delayed.obstacle(payout);
      json.printText(
          "Payout "
              + payout.number()
              + " on chain "
              + chain.file().id()
              + ", from chain "
              + payout.remote()
              + ": "
              + delayed.describeAmount(payout)
              + " to "
              + payout.recipient());
      json.printText("  " + obstacle.map(why -> "waits: " + why).orElse("ready"));
      listed.add(
          new Listed(
              chain.file().id(),
              payout.number(),
              payout.remote(),
              payout.index(),
              payout.token(),
              payout.amount(),
              payout.recipient(),
              obstacle.isEmpty(),
              payout.limitEnd(),
              obstacle));
    }
  }
}
