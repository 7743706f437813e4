package dev.mallard.bridge.evm.route;

import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.bridge.evm.transfer.ArrivalSimulation;
import dev.mallard.bridge.evm.transfer.ArrivalSimulation.LacksGas;
import dev.mallard.bridge.evm.transfer.ArrivalSimulation.Refused;
import dev.mallard.bridge.evm.transfer.ArrivalSimulation.Succeeds;
import dev.mallard.bridge.evm.transfer.GasShortage;
import dev.mallard.bridge.family.GasPoolPort;
import dev.mallard.bridge.family.model.Refusal;
import dev.mallard.bridge.family.model.transfer.Carrier;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.generated.Uint256;

/** Simulates how a gas pool pays a purchase that its peer has sold. */
record PoolPayout(DeployedChain destination, BridgeAddress pool, RsmId source, GasPoolPort seller) {
  /** See {@link GasPoolPort#requirePayout}. */
  void require(Optional<BridgeAddress> recipient, BigInteger amount) throws IOException {
    Address account = new Address(recipient.orElse(ArrivalSimulation.NEW_ACCOUNT).toHex());
    // The payout ignores the buyer and the price, which follow the amount.
    String payload =
        FunctionEncoder.encodeConstructor(
            List.of(account, new Uint256(amount), account, new Uint256(amount)));
    long gas = seller.arrivalGas(destination.id());
    ArrivalSimulation simulation =
        new ArrivalSimulation(
            destination, source, seller.address(), pool, /* readsRemoteSet= */ true);
    switch (simulation.run(Bytes.fromHexString(payload), gas, Carrier.Kind.GAS_POOL.gasMax())) {
      case Succeeds _ -> {}
      case LacksGas(long needed) -> {
        Carrier carrier =
            new Carrier(
                Carrier.Kind.GAS_POOL,
                new StreamId(source, destination.id()),
                seller.address(),
                seller.hasFixedArrivalGas());
        GasShortage shortage = new GasShortage(destination, carrier, gas, needed);
        throw new Refusal(shortage.cause(recipient.isPresent()) + "; " + shortage.remedy());
      }
      case Refused refused -> {
        // The purchase waits until an expired validator set is replaced, and has a warning for it.
        if (!refused.error().equals("RemoteSetExpired")) {
          throw new Refusal("on " + destination.file().label() + ", " + refused.reason());
        }
      }
    }
  }
}
