package dev.mallard.cli.holder;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.Network;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.account.NetworkId;
import dev.mallard.operations.flow.send.AccountHistory;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.operations.flow.send.TransactionRecord;
import dev.mallard.text.Report;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code mallard key send} command, which sends native tokens to other accounts on the same
 * chain.
 */
@Command(
    name = "send",
    description = "Send native tokens to other accounts on the same chain, for gas or a bond.",
    footer = {
      "",
      "Each ADDRESS gets the amount on each chain.",
      "`mallard transfer` sends across the bridge."
    })
final class KeySendCommand extends BaseCommand {

  @Parameters(
      arity = "1..*",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description =
          "An externally owned account, or an Algorand address; `mallard key show` prints a"
              + " keystore's addresses.")
  private List<AccountAddress> recipients = List.of();

  @Option(
      names = "--amount",
      paramLabel = "N",
      required = true,
      description = "In whole native tokens, as in 1.5.")
  private String amount = "";

  @Mixin private AccountChains chains = new AccountChains();
  @Mixin private JsonOption json = new JsonOption();
  @Mixin private TransactionOptions options = new TransactionOptions();
  @Mixin final TransactionOptions.Payment payment = new TransactionOptions.Payment();

  private final List<Transfer> transfers = new ArrayList<>();

  record Document(String from, List<Transfer> transfers) {}

  record Transfer(
      Optional<Long> chain, String to, BigInteger amount, Optional<String> transaction) {}

  @Override
  public Integer call() throws IOException {
    Family family = Families.named(recipients.getFirst().family()).orElseThrow();
    BigInteger units = units(amount, family.traits().currency().decimals());
    require(!chains.isEmpty(), "name the chain with --chain or --rpc");
    require(Set.copyOf(recipients).size() == recipients.size(), "an address is named twice");
    AccountKey key = options.openAccount();
    Executor executor = options.executor();
    try (AccountChains named = chains) {
      Set<String> networks = new HashSet<>();
      List<Plan> plans = new ArrayList<>();
      for (AccountChains.Chain chain : named.connect()) {
        recipients.forEach(
            to -> to.requireFamily(chain.family().traits().name(), this::usageError));
        NetworkId id = chain.network().id();
        if (!networks.add(id.key())) {
          throw new IOException(id.label() + " is named twice");
        }
        Plan.Payer payer =
            chain
                .network()
                .planPayments(key, executor.earlierRuns(), List.of(), units, (_, _) -> {})
                .payer();
        AccountHistory history = executor.history(payer);
        if (executor.hasEnded()) {
          return ExitCode.of(executor.ending());
        }
        plans.add(plan(chain.network(), key, history, units));
      }
      Execution end = executor.execute(plans);
      if (end instanceof Execution.Exported) {
        return ExitCode.of(end);
      }
      Document document = new Document(family.requireAccountOf(key).text(), transfers);
      return json.render(Report.of(List.of(), document, ExitCode.of(end) == ExitCode.OK));
    }
  }

  /**
   * Plans the payments on one chain, and adds them to the report. The plan fills in each
   * transaction id once the payment is confirmed.
   */
  private Plan plan(Network network, AccountKey key, AccountHistory history, BigInteger units)
      throws IOException {
    List<String> addresses = recipients.stream().map(AccountAddress::text).toList();
    Optional<Long> chain = network.id().chain();
    int first = transfers.size();
    List<String> unpaid = new ArrayList<>();
    for (String to : addresses) {
      Optional<String> earlier = history.executed(to).map(TransactionRecord::id);
      transfers.add(new Transfer(chain, to, units, earlier));
      if (earlier.isEmpty()) {
        unpaid.add(to);
      }
    }
    Plan plan =
        network.planPayments(
            key,
            options.executor().earlierRuns(),
            unpaid,
            units,
            (to, id) ->
                transfers.set(
                    first + addresses.indexOf(to),
                    new Transfer(chain, to, units, Optional.of(id))));
    return history.once(plan, unpaid);
  }
}
