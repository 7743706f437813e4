package dev.mallard.operations.evm.gateway;

import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.OpenedChain;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.deploy.DeploymentCheck;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.flow.connect.Comparison;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks and plans the deployment, the linking and the sealing of gateways.
 *
 * @param out receives the lines for the user
 */
public record GatewaySetup(Consumer<String> out) {
  /**
   * Plans to deploy a gateway, and to write its address into the chain file at {@code path}.
   * Returns empty if the file names a gateway that is not to be replaced.
   */
  public Optional<Plan> planDeployment(
      WritableChain end, ChainFile file, Path path, boolean isReplaced) throws IOException {
    Comparison.requireNoError(DeploymentCheck.run(end));
    if (file.gateway().isPresent() && !isReplaced) {
      GatewayContract present = GatewayContract.open(end);
      out.accept(
          file.title() + " already has the gateway " + Eip55.checksummed(present.address()) + ".");
      if (present.isOutdated()) {
        out.accept(
            "It is from before Mallard 0.6.0. To install the current gateway, add --replace.");
      }
      return Optional.empty();
    }
    file.gateway()
        .ifPresent(old ->
            out.accept(path + " will no longer name the gateway " + Eip55.checksummed(old) + "."));
    out.accept("Permanent: " + GatewayContract.describePermanent(end) + ".");
    Step step =
        GatewayContract.installStep(
            end,
            installed -> {
              out.accept(
                  "  the gateway is " + Eip55.checksummed(installed.gateway().orElseThrow()));
              installed.write(path);
            });
    return Optional.of(end.plan(List.of(step)));
  }

  /**
   * Plans the calls that link the two gateways, as far as the account is their administrator. Fails
   * if they are not linked yet, and the account can make none of those calls.
   */
  public List<Plan> planLinks(OpenedChain one, OpenedChain other, List<WritableChain> ends)
      throws IOException {
    GatewayLink link = GatewayLink.check(one, other);
    if (link.state() != GatewayLink.State.LINKED && link.planLinks(ends).isEmpty()) {
      throw new IOException(link.detail());
    }
    return link.planLinks(ends);
  }

  /** Describes the state of two gateways' link, and returns whether both sides are linked. */
  public boolean showLink(OpenedChain one, OpenedChain other) throws IOException {
    GatewayLink link = GatewayLink.check(one, other);
    out.accept(link.describe());
    return link.state() == GatewayLink.State.LINKED;
  }

  /** Plans to seal each gateway that the account administers, which permanently ends that role. */
  public List<Plan> planSeals(List<WritableChain> ends) throws IOException {
    List<Plan> plans = new ArrayList<>();
    for (WritableChain end : ends) {
      GatewayContract gateway = GatewayContract.open(end);
      if (gateway.isAdministeredBy(end.wallet())) {
        plans.add(gateway.planSeal(end.wallet()));
      } else {
        out.accept(
            "The gateway of "
                + end.file().label()
                + gateway
                    .admin()
                    .map(admin -> " can be sealed only by " + Eip55.checksummed(admin) + ".")
                    .orElse(" is sealed."));
      }
    }
    return plans;
  }
}
