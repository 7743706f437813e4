package dev.mallard.operations.family.model.transfer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.util.OptionalLong;

/**
 * A contract that sends token payouts over a stream: the TokenBridge, a token route or a gas pool.
 * It sets their arrival gas, the gas with which each is executed on the destination.
 *
 * @param address its address on the stream's source
 * @param hasFixedGas whether no role can raise that gas
 */
public record Carrier(Kind kind, StreamId stream, BridgeAddress address, boolean hasFixedGas) {
  /** The kinds of contract that set the gas of their payouts on the destination. */
  public enum Kind {
    TOKEN_BRIDGE(150_000, 600_000),
    ROUTE(200_000, 1_000_000),
    GAS_POOL(120_000, 1_000_000);

    private final long gasMin;
    private final long gasMax;

    Kind(long gasMin, long gasMax) {
      this.gasMin = gasMin;
      this.gasMax = gasMax;
    }

    /** Returns the default arrival gas, which is also the least that the contract accepts. */
    public long gasMin() {
      return gasMin;
    }

    /** Returns the most arrival gas that the contract accepts. */
    public long gasMax() {
      return gasMax;
    }
  }

  /** Creates a carrier whose gas can be raised. */
  public Carrier(Kind kind, StreamId stream, BridgeAddress address) {
    this(kind, stream, address, false);
  }

  /** Returns the contract's name for a sentence. */
  public String name() {
    return switch (kind) {
      case TOKEN_BRIDGE -> "the TokenBridge";
      case ROUTE -> "the route " + address.toHex();
      case GAS_POOL -> "the gas pool " + address.toHex();
    };
  }

  /**
   * Returns a clause that says who raises the gas, and with which command.
   *
   * @param gas empty for the command's default, which suffices for ordinary payouts
   */
  public String remedy(OptionalLong gas) {
    if (hasFixedGas) {
      return "the pool's gas is fixed, so its sponsor must replace it as `mallard gas-pool status` describes";
    }
    String command = " arrival-gas" + (gas.isPresent() ? " " + gas.getAsLong() : "");
    String to = " --to " + stream.destination() + "`";
    return switch (kind) {
      case TOKEN_BRIDGE ->
          ("the administrator of " + chainLabel(stream.source()) + " must run `mallard token")
              + (command + " --from " + stream.source() + to);
      case ROUTE ->
          "the route's issuer must run `mallard route"
              + command
              + " --route "
              + address.toHex()
              + to;
      case GAS_POOL ->
          "the pool's sponsor must run `mallard gas-pool"
              + command
              + " --pool "
              + address.toHex()
              + to;
    };
  }
}
