package dev.mallard.operations.flow.admin;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RolePort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.deploy.Feedback;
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

/** Checks the transfer of a role in some of a chain's contracts to another account. */
public record RoleAssignment(
    Deployment chain, Role role, AccountAddress account, Set<Part> contracts) {
  /**
   * Fails if the role cannot be given to the new account, and otherwise returns warnings for the
   * user.
   *
   * @param verify examines the new account. If it is doubtful that the account can use the role, it
   *     throws, or returns a warning if the user vouches for the account
   */
  public List<String> check(IoFunction<Nominee, Optional<String>> verify, Feedback out)
      throws IOException {
    ChainDescriptor file = chain.file();
    RolePort roles = chain.roles();
    List<RoleHolder> holders =
        roles.holders().stream().filter(holder -> contracts.contains(holder.contract())).toList();
    out.require(!holders.isEmpty(), file.label() + " has no such contract");
    List<String> warnings = new ArrayList<>();
    if (holders.stream().anyMatch(holder -> holder.role() == role && !holder.is(account))) {
      requireAdministrator(file, holders);
      Nominee nominee = roles.inspect(account);
      verify
          .apply(nominee)
          .ifPresentOrElse(
              warnings::add,
              () -> out.println(nominee.describe(account.text(), file.label()) + "."));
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
    return warnings;
  }

  /**
   * Returns whether the signer may make some of the remaining calls, but not others. That happens
   * after an interrupted hand-over to another account, which already controls some of the
   * contracts.
   */
  public static boolean isPartial(List<Change> calls) throws IOException {
    Set<Boolean> hasRole = new HashSet<>();
    for (Change call : calls) {
      if (!call.call().isDone()) {
        hasRole.add(call.hasRole());
      }
    }
    return hasRole.size() > 1;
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
