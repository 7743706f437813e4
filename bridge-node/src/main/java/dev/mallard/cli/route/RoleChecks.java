package dev.mallard.cli.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.admin.NomineeCheck;
import dev.mallard.cli.common.CommandSupport;
import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.admin.EvmRoles;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.issuer.LinkedRoute;
import dev.mallard.operations.evm.issuer.RouteEnd;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.role.Nominee;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks the accounts that are about to get a role in a route or a gas pool. */
final class RoleChecks {
  private RoleChecks() {}

  /**
   * Refuses an account as a route's issuer or a gas pool's sponsor unless the chain shows that it
   * can send transactions, or the user overrides the check.
   *
   * @param typed the address as the user has written it
   */
  static void verifyOwner(NomineeCheck check, DeployedChain chain, String role, String typed)
      throws IOException {
    Nominee nominee = new EvmRoles(chain).inspect(AccountAddress.of(Eip55.parse(typed)));
    check.verifyOwner(chain.file(), role, typed, nominee).ifPresent(check::warn);
  }

  /**
   * Returns the instructions for running a watcher that pauses a token route on a forgery, and
   * confirms its genuine payouts. They include adding the route to the watcher's chain files,
   * because a watcher ignores all other routes.
   */
  static List<String> watcherSteps(LinkedRoute route, Map<RsmId, RouteRoles> roles) {
    String allowance =
        route.ends().stream()
            .filter(end -> end.custody().isNativeLock())
            .filter(_ -> roles.values().stream().anyMatch(one -> one.verifier().isPresent()))
            .map(lock -> " --daily-allowance " + Eip55.checksummed(lock.address()) + "=AMOUNT")
            .collect(Collectors.joining());
    String rpcs =
        route.ends().stream()
            .map(end -> " --rpc " + end.id() + "=URL")
            .collect(Collectors.joining());
    return List.of(
        "A watcher guards and verifies only listed routes. In the folder with each watcher's chain files, run:",
        "  " + listCommand(route),
        "A running watcher notices that. To start one, with your own RPC endpoints:",
        "  mallard watch" + rpcs + " --key FILE --pause-unchecked SECONDS" + allowance);
  }

  /** Returns the command that adds a route to the chain files. */
  static String listCommand(LinkedRoute route) {
    RouteEnd first = route.ends().getFirst();
    return "mallard route list " + Eip55.checksummed(first.address()) + " --at " + first.id();
  }

  /** Warns of a guardian or a verifier that could not pay for its transactions. */
  static void warnOfUnfunded(
      CommandSupport command, DeployedChain chain, RouteRoles roles, String remedy)
      throws IOException {
    Map<String, Optional<BridgeAddress>> holders =
        new TreeMap<>(Map.of("guardian", roles.guardian(), "verifier", roles.verifier()));
    for (Map.Entry<String, Optional<BridgeAddress>> role : holders.entrySet()) {
      Optional<BridgeAddress> holder = role.getValue();
      if (holder.isPresent()
          && new EvmRoles(chain).inspect(AccountAddress.of(holder.get())).lacksFunds()) {
        command.warn(
            ("the " + role.getKey() + " " + Eip55.checksummed(holder.get()) + " has no gas on ")
                + (chainLabel(chain.id()) + ": " + remedy));
      }
    }
  }
}
