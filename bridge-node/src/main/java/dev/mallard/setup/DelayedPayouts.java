package dev.mallard.setup;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/** The payouts that wait in one chain's TokenBridge, for transfers and refunds from another. */
final class DelayedPayouts {
  /** {@code TokenBridge.RELEASE_GAS} must be at hand. */
  private static final long GAS = 250_000;

  private final ChainEnd end;
  private final TokenBridge bridge;
  private final BigInteger other;

  DelayedPayouts(ChainEnd end, RsmId other) {
    this.end = end;
    this.bridge = end.contracts().bridge();
    this.other = BigInteger.valueOf(other.value());
  }

  /**
   * Those for one recipient.
   *
   * @param index of the transfer, if only its payout is wanted
   */
  List<Owed> find(String recipient, OptionalLong index) throws IOException {
    Set<String> released = new HashSet<>();
    logs(TokenBridge.DELAYEDRELEASED_EVENT).forEach(log -> released.add(log.getTopics().get(1)));
    List<Owed> found = new ArrayList<>();
    for (Log log : logs(TokenBridge.TRANSFERDELAYED_EVENT)) {
      TokenBridge.TransferDelayedEventResponse delayed =
          TokenBridge.getTransferDelayedEventFromLog(log);
      if (delayed.source.equals(other)
          && (index.isEmpty() || index.getAsLong() == delayed.index.longValue())
          && !released.contains(Numeric.toHexStringWithPrefixZeroPadded(delayed.id, 64))
          && ChainContracts.isSame(
              ChainContracts.ask(bridge.delayed(delayed.id)).component3(), recipient)) {
        found.add(owed(delayed.id, delayed.readyAt, recipient));
      }
    }
    return found;
  }

  private List<Log> logs(Event event) throws IOException {
    return end.chain().logs(bridge.getContractAddress(), event, end.file().deploymentBlock());
  }

  private Owed owed(BigInteger id, BigInteger readyAt, String recipient) throws IOException {
    ChainClient chain = end.chain();
    Step newBlock = ChainTime.reaching(chain, end.admin(), readyAt);
    Optional<String> refusal =
        chain.refusal(
            end.admin().address(),
            bridge.getContractAddress(),
            bridge.release(id).encodeFunctionCall());
    if (refusal.isPresent() && newBlock.isDone().holds()) {
      return new Owed.Left(
          "Payout "
              + id
              + " on chain "
              + chain.chainId()
              + " cannot be released yet: "
              + refusal.get()
              + ".");
    }
    Step release =
        new Step(
            "release payout " + id + " to " + recipient,
            GAS,
            () -> ChainContracts.ask(bridge.delayed(id)).component5().signum() == 0,
            ChainContracts.transaction(chain, end.admin(), bridge, bridge.release(id)));
    return new Owed.Due(
        new Work(chain, end.admin(), BigInteger.ZERO, List.of(newBlock, release)), List::of);
  }
}
