package dev.mallard.chain.algorand.internal.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.algod.Simulation;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.OnCompletion;
import dev.mallard.chain.algorand.internal.transactions.Programs;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The checks that the TokenBridge leaves to its compiler and to the AVM. */
@Tag("clients")
@Tag("AVM-6")
class MalformedCallsTest extends TokenFixture {
  MalformedCallsTest(DevAlgod algod) throws IOException {
    super(algod);
  }

  @Test
  void theEscrowNeverPaysAMissingFee() throws IOException {
    send(algo, ALGO);
    send(usd, 10);
    for (List<Transaction> calls :
        List.of(
            sending(algo, 1),
            List.of(executing(arrival(algo, 1, holder.address()))),
            List.of(executing(peer.fail(send(usd, 1)))),
            List.of(AbiMethod.of("pad(uint64)void").call(holder, client.id(), 3)))) {
      Plan.Ready plan = bridge.plan(calls);
      Group group = plan.group();
      long least = group.minFee();
      for (long fee = least; fee < plan.fee(); fee += group.params().minFee()) {
        List<Transaction> underpaid = new ArrayList<>(group.transactions());
        underpaid.replaceAll(each -> each.withFee(0));
        underpaid.set(0, underpaid.getFirst().withFee(fee));
        String failure =
            bridge
                .algod()
                .client()
                .simulate(new Group(underpaid, group.params()), Simulation.Mode.STRICT)
                .failure()
                .orElseThrow();
        assertTrue(failure.contains("too small"), failure);
      }
      assertTrue(least < plan.fee());
      bridge.run(calls);
    }
  }

  @Test
  void eachArgumentMustHaveItsExactLength() throws IOException {
    for (int i = 1; i < arguments().size(); i++) {
      Bytes good = arguments().get(i);
      for (Bytes bad :
          List.of(good.slice(0, good.size() - 1), Bytes.concatenate(good, Bytes.of(0)))) {
        List<Bytes> changed = arguments();
        changed.set(i, bad);
        bridge.assertRefused(
            "invalid number of bytes", paid(Transaction.call(holder, client.id(), changed)));
      }
    }
    bridge.run(paid(Transaction.call(holder, client.id(), arguments())));
    assertEquals(10, available(usd));
  }

  @Test
  void aDepositCannotEndInAnotherActionThanTheCall() throws IOException {
    Transaction call = Transaction.call(holder, client.id(), arguments());
    for (OnCompletion action : List.of(OnCompletion.OPT_IN, OnCompletion.CLOSE_OUT)) {
      bridge.assertRefused("logic eval error", paid(call.withOnCompletion(action)));
    }
    bridge.assertRefused(
        "not currently opted in", paid(call.withOnCompletion(OnCompletion.CLEAR_STATE)));
  }

  /** Since AVM 13, an application can open its boxes to others of the same creator. */
  @Test
  void anotherApplicationOfTheCreatorCannotWriteTheBoxes() throws IOException {
    Bytes name = Bytes.concatenate(Bytes.of('a'), usd.bytes());
    Programs programs =
        new Programs(
            bridge
                .algod()
                .compile(
                    "#pragma version 13\nint "
                        + client.id()
                        + "; byte "
                        + name.toHexString()
                        + "; app_box_del"),
            bridge.algod().compile("#pragma version 13\nint 1"),
            0,
            0);
    bridge.assertRefused("may not write", Transaction.create(bridge.admin(), programs, List.of()));
  }

  private List<Bytes> arguments() {
    return new ArrayList<>(
        TokenClient.SEND.encode(peer.chain(), TestPeer.HOLDER, holder.address(), 1, 0, 0));
  }

  private List<Transaction> paid(Transaction call) throws IOException {
    List<Transaction> group = sending(usd, 10);
    return List.of(group.get(0), group.get(1), call);
  }
}
