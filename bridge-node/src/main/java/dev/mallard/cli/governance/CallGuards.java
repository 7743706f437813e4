package dev.mallard.cli.governance;

import dev.mallard.cli.admin.NomineeCheck;
import dev.mallard.cli.common.CommandSupport;
import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.role.Role;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.flow.claim.ForgeryCheck;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import picocli.CommandLine.Mixin;

/**
 * Applies to a raw contract call of {@code mallard council} the safety checks of the command that
 * usually makes that call: {@code resume}, {@code role set} or {@code token limit}.
 */
final class CallGuards extends CommandSupport {
  @Mixin private ResumeGuard resumption = new ResumeGuard();
  @Mixin private NomineeCheck nominees = new NomineeCheck();

  EvidenceOptions evidence() {
    return resumption.evidence();
  }

  boolean accepts(String code) {
    return resumption.accepts(code);
  }

  /** Checks a call that the user has typed. */
  void check(
      Deployment chain, CouncilCall call, List<String> arguments, List<ChainDescriptor> files)
      throws IOException {
    String first = arguments.getFirst();
    switch (call.function()) {
      case "setPaused" -> {
        if (arguments.getLast().equals("false")) {
          resumption.check(chain, new BigInteger(first), call.parts(), files);
        }
      }
      case "setAdmin" -> checkNominee(chain, Role.ADMIN, first);
      case "setGuardian" -> checkNominee(chain, Role.GUARDIAN, first);
      case "setLimit" -> checkLimit(chain, arguments, files);
      default -> {}
    }
  }

  /**
   * Checks the call in a council proposal. An address decoded from it has no EIP-55 checksum, so
   * this adds the checksum that the check of a new role holder requires.
   */
  void check(Deployment chain, CouncilCall.Invocation proposed, List<ChainDescriptor> files)
      throws IOException {
    List<String> arguments = proposed.arguments();
    if (List.of("setAdmin", "setGuardian").contains(proposed.call().function())) {
      arguments = List.of(Eip55.checksummed(BridgeAddress.fromHex(arguments.getFirst())));
    }
    check(chain, proposed.call(), arguments, files);
  }

  private void checkNominee(Deployment chain, Role role, String address) throws IOException {
    var nominee = chain.roles().inspect(Families.parseAccount(address));
    nominees.verify(chain.file(), role, address, nominee).ifPresent(this::warn);
  }

  private void checkLimit(Deployment chain, List<String> arguments, List<ChainDescriptor> files)
      throws IOException {
    String token = arguments.getFirst();
    long remote = Long.parseUnsignedLong(arguments.get(1));
    // Skip an id that cannot be a connected chain's: zero, one beyond the signed range, or this
    // chain's own.
    if (remote > 0 && remote != chain.id().value()) {
      new ForgeryCheck(openChains(), files)
          .requireSafeLimit(
              chain,
              token.equals("native") ? BridgeAddress.ZERO : BridgeAddress.fromHex(token),
              new RsmId(remote),
              new Rate(new BigInteger(arguments.get(2)), new BigInteger(arguments.getLast())),
              this::accepts);
    }
  }
}
