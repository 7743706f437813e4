package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.RolePort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.role.Nominee;
import dev.mallard.operations.family.model.role.Role;
import dev.mallard.operations.family.model.role.RoleHolder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code mallard role set}: gives a role to another account. The contracts ask for no acceptance,
 * so this command's checks are the only guard against a wrong address.
 */
@Command(
    name = "set",
    description = {
      "Give the administrator's or the guardian's role to another account.",
      "Only the administrator may do this, and it cannot take its own role back."
    },
    footer = {
      "",
      "Under a council, each validator runs it with its bridge key, and after the council's delay"
          + " any account repeats it. To make the council the administrator, use"
          + " `mallard connect --hand-over`."
    })
final class RoleSetCommand extends BaseCommand {
  @Parameters(index = "0", paramLabel = "ROLE", description = "admin or guardian.")
  private Role role = Role.GUARDIAN;

  @Parameters(
      index = "1",
      paramLabel = "ADDRESS",
      description = "The new holder, such as a Safe or an Algorand multisignature account.")
  private String address = "";

  @Option(
      names = "--at",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "The name or ID of the chain (default: the only one of the address's family).")
  private @Nullable Long at;

  @Option(
      names = "--contract",
      paramLabel = "NAME",
      split = ",",
      description =
          "For a guardian on an EVM chain: TokenBridge, Inbox or Outbox (default: all three).")
  private List<Part> parts = List.of();

  @Mixin private NomineeCheck check = new NomineeCheck();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private AdminChanges changes = new AdminChanges();

  @Override
  public Integer call() throws IOException {
    AccountAddress account = parseAddress();
    ChainDescriptor file = chainOf(account);
    Set<Part> contracts = contractsOn(file);
    Deployment chain = openChains().open(file);
    RolePort roles = chain.roles();
    List<RoleHolder> holders =
        roles.holders().stream().filter(holder -> contracts.contains(holder.contract())).toList();
    require(!holders.isEmpty(), file.label() + " has no such contract");
    List<String> warnings = new ArrayList<>();
    if (holders.stream().anyMatch(holder -> holder.role() == role && !holder.is(account))) {
      requireAdministrator(file, holders);
      Nominee nominee = roles.inspect(account);
      check
          .verify(file, role, address, nominee)
          .ifPresentOrElse(
              warnings::add,
              () -> changes.println(nominee.describe(account.text(), file.label()) + "."));
      if (nominee.lacksFunds()) {
        warnings.add("the new " + role.title() + " cannot pay for a call until it is funded");
      }
      if (role == Role.ADMIN) {
        remainingGuardian(holders, account).ifPresent(warnings::add);
        roles
            .gatewayAdmin()
            .ifPresent(admin ->
                warnings.add(
                    admin.text()
                        + " can link the gateway to further chains until `mallard gateway link --seal`"));
      }
    }
    List<Change> calls = chain.as(changes.openAccount()).assign(role, account, contracts);
    boolean isPartial = isPartial(calls);
    if (isPartial) {
      warnings.add(
          "the contracts have different administrators, and this account can change only some:"
              + " see `mallard role show`");
    }
    String scope =
        parts.isEmpty()
            ? ""
            : parts.stream()
                .distinct()
                .map(Part::toString)
                .collect(Collectors.joining(", ", " (", ")"));
    int code =
        changes.execute(
            calls,
            warnings,
            "The " + role.title() + scope + " of " + file.label() + " is " + account.text() + ".");
    return isPartial && code != ExitCode.UNFINISHED ? ExitCode.FAILED : code;
  }

  /** An interrupted hand-over to another account leaves contracts that the signer cannot change. */
  private static boolean isPartial(List<Change> calls) throws IOException {
    Set<Boolean> hasRole = new HashSet<>();
    for (Change call : calls) {
      if (!call.call().isDone()) {
        hasRole.add(call.hasRole());
      }
    }
    return hasRole.size() > 1;
  }

  private AccountAddress parseAddress() {
    try {
      return Families.parseAccount(address);
    } catch (IllegalArgumentException invalid) {
      throw usageError("ADDRESS is not valid: " + invalid.getMessage());
    }
  }

  /** A Safe on one chain may not exist on another, so one run changes one chain. */
  private ChainDescriptor chainOf(AccountAddress account) throws IOException {
    List<ChainDescriptor> files = bridge.descriptorsAt(at);
    List<ChainDescriptor> matching =
        files.stream().filter(file -> file.family().equals(account.family())).toList();
    require(matching.size() <= 1, "several chains have such addresses: name one with --at");
    ChainDescriptor file = (matching.isEmpty() ? files : matching).getFirst();
    account.requireFamily(file.family(), this::usageError);
    return file;
  }

  private Set<Part> contractsOn(ChainDescriptor file) {
    Set<Part> all = Set.of(Part.values());
    if (parts.isEmpty() || parts.containsAll(all)) {
      return all;
    }
    Set<Part> chosen = Set.copyOf(parts);
    require(
        role == Role.GUARDIAN && Families.of(file).pausedWith(chosen).equals(chosen),
        file.label() + " needs one " + role.title() + " for all its contracts: omit --contract");
    return chosen;
  }

  private static void requireAdministrator(ChainDescriptor file, List<RoleHolder> holders)
      throws IOException {
    for (RoleHolder holder : holders) {
      if (holder.role() == Role.ADMIN && holder.account().isEmpty()) {
        throw new IOException(
            ("the " + holder.contract() + " of " + file.label())
                + " has no administrator, so its roles can no longer change");
      }
    }
  }

  private static Optional<String> remainingGuardian(
      List<RoleHolder> holders, AccountAddress successor) {
    return holders.stream()
        .filter(holder -> holder.role() == Role.ADMIN && !holder.is(successor))
        .flatMap(holder -> holder.account().stream())
        .filter(admin ->
            holders.stream().anyMatch(holder -> holder.role() == Role.GUARDIAN && holder.is(admin)))
        .findFirst()
        .map(admin ->
            admin.text()
                + " remains the guardian, and afterwards only the new administrator can change"
                + " that with `mallard role set guardian`");
  }
}
