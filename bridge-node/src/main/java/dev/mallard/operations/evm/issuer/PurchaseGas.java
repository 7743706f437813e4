package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.price.MessageGas;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/**
 * The gas limit that a gas pool gives the payout of a purchase, and the gas that the destination
 * needs to pay a new account.
 *
 * @param needed the gas that is needed now or after a scheduled fork, whichever is higher
 * @param isFixed whether the pool is from release 0.5.0, whose sponsor cannot change the gas
 */
public record PurchaseGas(
    PoolEnd pool, RsmId destination, long given, long needed, boolean isFixed) {
  /** Reads the pool's setting, and measures the destination's costs. */
  public static PurchaseGas read(PoolEnd pool, DeployedChain destination) throws IOException {
    return new PurchaseGas(
        pool,
        destination.id(),
        pool.arrivalGas(destination.id()),
        MessageGas.needs(destination.chain().stateGasAhead()).arrivalGas(Carrier.Kind.GAS_POOL),
        pool.hasFixedArrivalGas());
  }

  public boolean isShort() {
    return given < needed;
  }

  /**
   * Returns the step that sets the gas, or no step if the pool meets the target.
   *
   * @throws Refusal if the pool's gas is fixed at another value
   */
  public List<Step> set(Wallet wallet, ArrivalTarget target) throws Refusal {
    if (target.isMetBy(given)) {
      return List.of();
    }
    if (isFixed) {
      throw new Refusal(isShort() ? describeShortfall() : describeReplacement());
    }
    return List.of(pool.setArrivalGas(wallet, destination, target.gas()));
  }

  /** Says that the gas is too low, and how the sponsor fixes that. */
  String describeShortfall() {
    return ("a purchase from " + chainLabel(pool.id()) + " gets " + given + " gas, but ")
        + (chainLabel(destination) + " needs " + needed)
        + " to pay a new account, now or after a scheduled fork: "
        + (isFixed
            ? describeReplacement()
            : new Carrier(
                    Carrier.Kind.GAS_POOL, new StreamId(pool.id(), destination), pool.address())
                .remedy(OptionalLong.empty()));
  }

  private String describeReplacement() {
    return ("the pool " + pool.label() + " is from Mallard 0.5.0, and cannot change its gas.")
        + " To replace it and its linked pools, the sponsor runs"
        + " `mallard gas-pool withdraw --amount all --at CHAIN` for each of them, then"
        + (" `mallard gas-pool unlist " + pool.address().toHex() + " --at " + pool.id() + "`,")
        + " and then `mallard gas-pool deploy` for each sale";
  }
}
