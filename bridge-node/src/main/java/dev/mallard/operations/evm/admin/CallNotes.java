package dev.mallard.operations.evm.admin;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.config.input.Amounts;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Erc20Metadata;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.register.PermanentEffects;
import dev.mallard.operations.flow.register.TokenSetup;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The facts about an administrative call that its raw arguments do not show.
 *
 * @param amounts the call's amounts in tokens, to append to its text; empty if it has none
 */
public record CallNotes(String amounts, List<String> permanentEffects) {
  public CallNotes {
    permanentEffects = List.copyOf(permanentEffects);
  }

  static CallNotes read(DeployedChain chain, String contract, byte[] data) {
    return read(token -> Erc20Metadata.readOrUnknown(chain, token), contract, data);
  }

  /** Returns the notes on a call, with the symbols and decimals that {@code tokens} supplies. */
  public static CallNotes read(
      Function<BridgeAddress, TokenMetadata> tokens, String contract, byte[] data) {
    Optional<CouncilCall.Invocation> invocation = CouncilCall.read(contract, data);
    if (invocation.isEmpty()) {
      return new CallNotes("", List.of());
    }
    CouncilCall call = invocation.get().call();
    List<String> arguments = invocation.get().arguments();
    List<String> effects =
        call.isPermanent()
            ? List.of("once executed, " + call.name() + " cannot be undone")
            : List.of();
    return switch (call.name()) {
      case "TokenBridge.setLimit" -> ofLimit(tokens, arguments);
      case "Outbox.setPrice" ->
          new CallNotes(
              " (" + Amounts.gwei(new BigInteger(arguments.get(1))) + " per gas)", effects);
      case "Inbox.reanchor" ->
          new CallNotes(
              "",
              List.of(
                  ("the Inbox trusts the validators of epoch " + invocation.get().epoch())
                      + (" of "
                          + chainLabel(arguments.getFirst())
                          + ", and its entries after number ")
                      + (arguments.get(1) + " become void")));
      default -> new CallNotes("", effects);
    };
  }

  /**
   * Returns the notes on a call for a plan. Besides the facts that {@link #read} gives, they list
   * the payouts that the call would cancel now.
   */
  static CallNotes readForPlan(DeployedChain chain, String contract, byte[] data) {
    CallNotes notes = read(chain, contract, data);
    List<String> effects = new ArrayList<>(notes.permanentEffects());
    Optional<CouncilCall.Invocation> invocation = CouncilCall.read(contract, data);
    if (invocation.isPresent()) {
      Cancellation.read(chain, invocation.get())
          .ifPresent(found -> effects.addAll(found.effects()));
    }
    return new CallNotes(notes.amounts(), effects);
  }

  private static CallNotes ofLimit(
      Function<BridgeAddress, TokenMetadata> tokens, List<String> arguments) {
    BigInteger capacity = new BigInteger(arguments.get(2));
    if (capacity.signum() == 0) {
      return new CallNotes(" (no limit)", List.of(PermanentEffects.LIMIT_REMOVAL));
    }
    TokenMetadata token = tokens.apply(BridgeAddress.fromHex(arguments.getFirst()));
    String refill = token.format(new BigInteger(arguments.get(3)));
    return new CallNotes(
        " ("
            + token.format(capacity)
            + " at once, then "
            + refill
            + " a second); "
            + TokenSetup.FULL_CAPACITY,
        List.of());
  }
}
