package dev.mallard.bridge.evm.transfer;

import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.bridge.evm.price.ArrivalGas;
import dev.mallard.bridge.family.model.guide.Quote.Warning;
import dev.mallard.bridge.family.model.transfer.Carrier;
import dev.mallard.chain.evm.StateGas;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A payout that would fail on an EVM chain, because its carrier gives it too little arrival gas.
 *
 * @param gas the gas that it gets
 */
public record GasShortage(DeployedChain destination, Carrier carrier, long gas, long needed) {
  /** Returns the gas of each kind of carrier whose default is too low at the given costs. */
  public static Map<Carrier.Kind, Long> raisedNeeds(StateGas costs) {
    Map<Carrier.Kind, Long> needs = new EnumMap<>(Carrier.Kind.class);
    for (Carrier.Kind kind : Carrier.Kind.values()) {
      long needed = rules(kind).needed(costs);
      if (needed > rules(kind).min()) {
        needs.put(kind, needed);
      }
    }
    return needs;
  }

  private static ArrivalGas rules(Carrier.Kind kind) {
    return switch (kind) {
      case TOKEN_BRIDGE -> ArrivalGas.TOKEN_BRIDGE;
      case ROUTE -> ArrivalGas.ROUTE;
      case GAS_POOL -> ArrivalGas.GAS_POOL;
    };
  }

  /**
   * Returns a transfer's warning.
   *
   * @param isRecipientNamed if not, the payout was to a new account, and others may need less gas
   */
  public Warning warning(boolean isRecipientNamed) throws IOException {
    return new Warning(
        "arrival-gas",
        QuoteWarnings.sentence(cause(isRecipientNamed)),
        QuoteWarnings.sentence(remedy()),
        isRecipientNamed);
  }

  /** Returns a clause that gives both amounts of gas. */
  public String cause(boolean isRecipientNamed) {
    return String.format(
        Locale.ROOT,
        "%s would run out of gas on %s: its arrival gas is %,d, and it needs about %,d",
        isRecipientNamed ? "the payout" : "a payout to a new account",
        destination.file().label(),
        gas,
        needed);
  }

  /** Returns a clause that names the command which raises the gas. It takes one request. */
  public String remedy() throws IOException {
    ArrivalGas rules = rules(carrier.kind());
    if (needed > rules.max()) {
      return "that much gas cannot be set for " + carrier.name() + alternative();
    }
    long ordinary = rules.needed(destination.chain().stateGas());
    return carrier.remedy(needed <= ordinary ? OptionalLong.empty() : OptionalLong.of(needed));
  }

  private String alternative() {
    return carrier.kind() == Carrier.Kind.TOKEN_BRIDGE
        ? "; `mallard transfer --gas N` adds gas for a token's return to its origin, or for a call"
        : "";
  }
}
