package dev.mallard.operations.algorand.pause;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.flow.send.AccountHistory;
import dev.mallard.operations.flow.send.TransactionRecord;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Plans a hold, by which the administrator stops the payouts from one chain in Algorand's
 * TokenBridge for 7 days ([AVM-8]).
 */
public final class AlgorandHolds {
  private static final long HOLD_MICROALGOS = 5_000;

  // A hold lasts 7 days, and a further hold within an hour keeps the same end. Both durations must
  // match note_hold in token_calls.py.
  private static final Duration HOLD = Duration.ofDays(7);
  private static final Duration SHARED_END = Duration.ofHours(1);

  private AlgorandHolds() {}

  /** Plans a hold, and fails if the chain would refuse it. */
  public static Plan plan(AlgorandChain chain, AlgorandWallet wallet, RsmId remote)
      throws IOException {
    BridgeReader.Globals globals = chain.reader().globals();
    if (globals.generation().filter(Generation.V0_3_0::equals).isPresent()) {
      throw new IOException(
          (chain.file().label() + " has the programs of release 0.3.0, which cannot hold payouts:")
              + " only the guardian's `mallard pause` stops them, for at most 7 days");
    }
    if (chain.tokens().peer(remote).isEmpty()) {
      throw new IOException(
          "the TokenBridge of "
              + chain.file().label()
              + " is not connected to "
              + chainLabel(remote));
    }
    TokenClient bridge = chain.tokens().client();

    chain.requireAdmin(wallet.address(), bridge.id(), "hold_payouts(" + remote + ")");
    AccountHistory history = wallet.history();
    String label = "hold " + remote;
    if (history
        .newest(label)
        .filter(earlier -> earlier.status() == TransactionRecord.Status.UNKNOWN)
        .isPresent()) {
      // An earlier attempt with an unknown outcome must not block this attempt. Holding payouts is
      // an emergency step, and doing it twice only makes the hold end later.
      history.forget(label);
    }
    Work hold = wallet.group(chain.apps(), List.of(bridge.holdPayouts(wallet.signer(), remote)));
    Step step =
        new Step(
            "hold payouts from "
                + chainLabel(remote)
                + ", and refuse deposits to it, "
                + (wallet.isExported()
                    ? "for up to 7 days from this file's execution"
                    : length(chain, remote)),
            HOLD_MICROALGOS,
            () -> history.executed(label).isPresent() && isHeld(chain, remote),
            hold);
    // An exported step gets no label, because the user cannot discard the file of a labelled step.
    // An unusable file would then keep the administrator from stopping the payouts.
    return wallet.plan(
        chain.id().toString(), List.of(wallet.isExported() ? step : step.labelled(label)));
  }

  private static boolean isHeld(AlgorandChain chain, RsmId remote) throws IOException {
    long end = chain.reader().stream(remote).map(box -> box.value().holdEnd()).orElse(0L);
    return chain.time().getEpochSecond() < end;
  }

  private static String length(AlgorandChain chain, RsmId remote) {
    try {
      Instant reported =
          Instant.ofEpochSecond(
              chain.reader().stream(remote).map(box -> box.value().holdReportedAt()).orElse(0L));
      Instant renewable = reported.plus(SHARED_END);
      return chain.time().isBefore(renewable)
          ? ("until " + reported.plus(HOLD) + ": calls before " + renewable)
              + " share the end of an earlier hold"
          : "for 7 days";
    } catch (IOException unreadable) {
      // The exact end is only for the step's description, so a failed read must not delay the hold.
      return "for up to 7 days";
    }
  }
}
