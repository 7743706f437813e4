package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.algod.Application;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The programs of the four applications, as one release of Mallard shipped them. Deployed
 * applications cannot be updated, so Mallard keeps supporting every released generation. The
 * Outbox's program identifies the generation.
 *
 * @param name describes the programs in messages
 * @param weaknesses the known security weaknesses, one clause each, the most serious first
 */
public record Generation(
    String name,
    CompiledApp outbox,
    CompiledApp inbox,
    CompiledApp registry,
    CompiledApp tokenBridge,
    List<String> weaknesses) {
  /** The programs that {@code deploy} creates. */
  public static final Generation CURRENT =
      new Generation(
          "current",
          CompiledApp.OUTBOX,
          CompiledApp.INBOX,
          CompiledApp.REGISTRY,
          CompiledApp.TOKEN_BRIDGE,
          List.of());

  public static final Generation V0_3_0 =
      released(
          "0.3.0",
          "a deposit frees capacity under a rate limit, so forged deliveries whose payouts are"
              + " deposited again can take the whole escrow",
          "the administrator cannot hold payouts, so forged deliveries are paid again once the"
              + " guardian's pause has ended",
          "forgers can store transfers, answers and claims, and have them paid after their"
              + " validator set has expired",
          "one large payout can delay all later payouts of its token for up to 7 days",
          "a validator that joins with a large stake and leaves again can raise the stake floor"
              + " above the remaining stake, which stops epochs and, in the end, exits",
          "deposits are accepted even after the other chain has stopped trusting this chain's"
              + " validator set");

  public static final List<Generation> ALL = List.of(CURRENT, V0_3_0);

  /** Returns the generation of an Outbox, or empty if no release has its programs. */
  public static Optional<Generation> of(Application outbox) {
    return ALL.stream().filter(generation -> generation.outbox.matches(outbox)).findFirst();
  }

  private static Generation released(String version, String... weaknesses) {
    List<CompiledApp> apps =
        Stream.of("Outbox", "Inbox", "StakeRegistry", "TokenBridge")
            .map(name -> CompiledApp.released(version, name))
            .toList();
    return new Generation(
        version, apps.get(0), apps.get(1), apps.get(2), apps.get(3), List.of(weaknesses));
  }
}
