package dev.mallard.cli.route;

import dev.mallard.cli.admin.NomineeCheck;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.config.input.PastedText;
import dev.mallard.operations.evm.issuer.LinkedRoute;
import dev.mallard.operations.evm.issuer.RouteChanges;
import dev.mallard.operations.evm.issuer.RouteEnd;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code mallard route roles} command. */
@Command(
    name = "roles",
    description = "Change a route's issuer, guardian or verifier, as its issuer.")
final class RouteRolesCommand extends BaseCommand {
  static final String NONE = "none";

  @Option(
      names = "--issuer",
      paramLabel = "ADDRESS",
      description = "The new issuer, such as a Safe.")
  private @Nullable String issuer;

  @Option(names = "--guardian", paramLabel = "ADDRESS", description = "The new guardian, or none.")
  private @Nullable String guardian;

  @Option(
      names = "--verifier",
      paramLabel = "ADDRESS",
      description =
          "The new verifier, or none. A new verifier must confirm each waiting payout again.")
  private @Nullable String verifier;

  @Mixin private LooseningGuard guard = new LooseningGuard();
  @Mixin private NomineeCheck nominees = new NomineeCheck();
  @Mixin private RouteOptions route = new RouteOptions();

  @Override
  public Integer call() throws IOException {
    require(
        issuer != null || guardian != null || verifier != null,
        "give --issuer, --guardian or --verifier");
    Map<RsmId, RouteRoles> after = route.route().roles();
    int code =
        route.applyAsIssuer((end, wallet) -> {
          RouteRoles wanted =
              new RouteRoles(
                  issuer == null ? end.roles().issuer() : address("--issuer", issuer),
                  holder("--guardian", guardian, end.roles().guardian()),
                  holder("--verifier", verifier, end.roles().verifier()));
          check(end, wanted);
          after.put(end.id(), wanted);
          return List.of(end.setRoles(wallet, wanted));
        });
    LinkedRoute.partialVerification(after).ifPresent(this::warn);
    if (code == ExitCode.OK) {
      RoleChecks.watcherSteps(route.route(), after).forEach(this::println);
    }
    return code;
  }

  private Optional<BridgeAddress> holder(
      String option, @Nullable String text, Optional<BridgeAddress> present) {
    if (text == null) {
      return present;
    }
    return PastedText.trim(text).equalsIgnoreCase(NONE)
        ? Optional.empty()
        : Optional.of(address(option, text));
  }

  private void check(RouteEnd end, RouteRoles wanted) throws IOException {
    if (issuer != null && !wanted.issuer().equals(end.roles().issuer())) {
      RoleChecks.verifyOwner(nominees, end.chain(), "issuer", issuer);
    }
    RoleChecks.warnOfUnfunded(
        this,
        end.chain(),
        wanted,
        "fund it with `mallard key send`, or afterwards on all chains by repeating `mallard route deploy` with --fund AMOUNT");
    new RouteChanges(end, this::warn)
        .checkRoles(wanted, remote -> guard.check(route.files(), remote, end.id()));
  }
}
