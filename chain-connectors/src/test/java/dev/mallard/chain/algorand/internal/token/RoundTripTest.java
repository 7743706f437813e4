package dev.mallard.chain.algorand.internal.token;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.SharedAlgod;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.Tickets;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Moves each kind of token there and back, on a real algod ([AVM-6], [AVM-7]). */
@Tag("clients")
@ExtendWith(SharedAlgod.class)
class RoundTripTest {
  private static final BigInteger FIVE = BigInteger.valueOf(5);

  private final TestBridge bridge;
  private final TestPeer peer;
  private final Signer holder;

  RoundTripTest(DevAlgod algod) throws IOException {
    bridge = TestBridge.start(algod, 1);
    peer = TestPeer.connect(bridge, 0);
    holder = algod.newAccount(100 * TestBridge.ALGO);
  }

  @Test
  void algoLeavesAndReturns() throws IOException {
    Origin algo = peer.registerHome(0);
    peer.send(holder, 0, 5);
    long before = bridge.balance(holder.address());
    assertEquals(5, bridge.surplus(peer.client().id()));

    peer.remote().deliver(peer.transfer(algo, FIVE, holder.address()));

    assertEquals(before + 5, bridge.balance(holder.address()));
    assertEquals(0, bridge.surplus(peer.client().id()));
  }

  @Test
  void anAssetLeavesAndReturns() throws IOException {
    TestAsset asset = TestAsset.create(bridge.algod().client(), bridge.admin(), "USD");
    asset.give(holder, 5);
    Origin origin = peer.registerHome(asset.id());
    peer.send(holder, asset.id(), 5);
    assertEquals(FIVE, asset.balance(peer.client().address()));

    peer.remote().deliver(peer.transfer(origin, FIVE, holder.address()));

    assertEquals(FIVE, asset.balance(holder.address()));
    assertEquals(List.of(origin), peer.tokens().origins());
  }

  @Test
  void aWrappedTokenArrivesAndLeavesWithItsOriginalDecimals() throws IOException {
    Origin ether = peer.registerWrapped(BridgeAddress.ZERO);
    long asset = peer.tokens().token(ether).orElseThrow().asset();
    BigInteger wei = BigInteger.valueOf(50_000_000_000L);
    bridge.run(Transaction.optIn(holder, asset));

    peer.remote().deliver(peer.transfer(ether, wei, holder.address()));
    TokenTransfer returned =
        TokenTransfer.read(peer.send(holder, asset, 5).payload()).orElseThrow();

    assertEquals(wei, returned.amount());
    assertEquals(
        List.of(returned.refundTo()), peer.tokens().tickets(Tickets.prefixOf(holder.address())));
    assertEquals(Optional.of(ether), peer.tokens().wrappedBy(asset));
    assertEquals(
        TokenBox.WRAPPED_TOTAL, peer.tokens().route(ether, peer.chain()).orElseThrow().available());
  }
}
