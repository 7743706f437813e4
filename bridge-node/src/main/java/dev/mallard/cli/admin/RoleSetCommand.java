package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.role.Role;
import dev.mallard.operations.flow.admin.RoleAssignment;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code mallard role set}: gives a role to another account. The contracts do not require the new
 * holder to accept the role, so this command's checks are the only guard against a wrong address.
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
    RoleAssignment assignment = new RoleAssignment(chain, role, account, contracts);
    List<String> warnings =
        assignment.check(nominee -> check.verify(file, role, address, nominee), changes.feedback());
    List<Change> calls = chain.as(changes.openAccount()).assign(role, account, contracts);
    boolean isPartial = RoleAssignment.isPartial(calls);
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

  private AccountAddress parseAddress() {
    try {
      return Families.parseAccount(address);
    } catch (IllegalArgumentException invalid) {
      throw usageError("ADDRESS is not valid: " + invalid.getMessage());
    }
  }

  /**
   * Returns the one chain on which to change the role. A run never changes several, because a Safe
   * on one chain may not exist on another.
   */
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
}
