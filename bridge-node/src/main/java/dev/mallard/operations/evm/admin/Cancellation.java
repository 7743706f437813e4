package dev.mallard.operations.evm.admin;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.evm.admin.CouncilCall.Invocation;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Erc20Metadata;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The payouts that a call of {@code TokenBridge.cancel} or {@code cancelRange} would cancel now. It
 * reads no logs, so it works with any RPC.
 *
 * @param effects one clause for each payout or group of payouts; empty if the call cancels none
 * @param coversFuture whether the call names numbers that no payout has had yet
 * @param isRead false if the payouts could not be read
 */
record Cancellation(List<String> effects, boolean coversFuture, boolean isRead) {
  private static final int LISTED_MAX = 20;
  private static final int READ_MAX = 200;

  Cancellation {
    effects = List.copyOf(effects);
  }

  /**
   * Reads the payouts that a call would cancel, or returns empty if the call is not a cancellation.
   * A failure to read the payouts is listed as the only effect instead of being thrown, so that it
   * does not keep an administrator from cancelling them.
   */
  static Optional<Cancellation> read(DeployedChain chain, Invocation invocation) {
    String name = invocation.call().name();
    if (!name.equals(CouncilCall.CANCEL) && !name.equals(CouncilCall.CANCEL_RANGE)) {
      return Optional.empty();
    }
    List<BigInteger> values = invocation.arguments().stream().map(BigInteger::new).toList();
    try {
      return Optional.of(
          name.equals(CouncilCall.CANCEL)
              ? read(chain, Optional.empty(), values.getFirst(), values.getFirst())
              : read(chain, Optional.of(values.getFirst()), values.get(1), values.getLast()));
    } catch (IOException unreadable) {
      String effect = "it cancels payouts that could not be listed: " + unreadable.getMessage();
      return Optional.of(
          new Cancellation(List.of(effect), /* coversFuture= */ false, /* isRead= */ false));
    }
  }

  private static Cancellation read(
      DeployedChain chain, Optional<BigInteger> remote, BigInteger first, BigInteger last)
      throws IOException {
    BigInteger newest = BigInteger.valueOf(chain.read(chain.payouts().count()));
    BigInteger end = last.min(newest);
    List<String> effects = new ArrayList<>();
    int found = 0;
    BigInteger number = first;
    for (int read = 0; read < READ_MAX && number.compareTo(end) <= 0; read++) {
      Optional<Payout> payout =
          chain
              .read(chain.payouts().waiting(number.longValueExact()))
              .filter(one -> remote.stream().allMatch(id -> id.longValue() == one.remote()));
      if (payout.isPresent()) {
        found++;
        if (found <= LISTED_MAX) {
          effects.add("it cancels " + describe(chain, payout.get()));
        }
      }
      number = number.add(BigInteger.ONE);
    }
    if (found > LISTED_MAX) {
      effects.add("it cancels " + (found - LISTED_MAX) + " more");
    }
    if (number.compareTo(end) <= 0) {
      effects.add("it cancels that chain's payouts among the numbers " + number + " to " + end);
    }
    boolean coversFuture = last.compareTo(newest) > 0 && first.compareTo(last) <= 0;
    return new Cancellation(effects, coversFuture, /* isRead= */ true);
  }

  private static String describe(DeployedChain chain, Payout payout) throws IOException {
    return ("payout "
            + payout.key()
            + " from "
            + chainLabel(Long.toUnsignedString(payout.remote()))
            + ": ")
        + (Erc20Metadata.describe(chain, payout.token(), payout.amount())
            + " to "
            + payout.owner());
  }

  /**
   * Refuses to cancel a range of payout numbers that matches no waiting payout. The only effect
   * would be to restart the waiting period before a validator set can be replaced. A council gets
   * only a warning if the range includes future numbers: its call executes later, and forged
   * payouts may get those numbers meanwhile.
   */
  void verifyRange(String subject, boolean isByCouncil, Consumer<String> warnings)
      throws IOException {
    if (!isRead) {
      warnings.accept(subject + " could not be checked, and may cancel genuine payouts too");
    } else if (isByCouncil && coversFuture) {
      warnings.accept(
          subject
              + (effects.isEmpty() ? " matches no waiting payout yet. It" : " also")
              + " cancels the payouts that get its numbers before it executes, even genuine ones");
    } else if (effects.isEmpty()) {
      throw new IOException(
          subject
              + " matches no waiting payout from that chain, and would only restart the notice:"
              + " FIRST and LAST are payout numbers, as `mallard release --list` shows them");
    }
  }
}
