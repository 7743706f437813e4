package dev.mallard.testnet.clients;

import static dev.mallard.testnet.clients.ManualBridge.EVM;
import static dev.mallard.testnet.clients.ManualTokens.ALGO;
import static dev.mallard.testnet.clients.ManualTokens.ETHER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.TestToken;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.audit.AuditReport.InFlight;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ReleasedContracts;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.web3j.abi.datatypes.Utf8String;

/** Audits a bridge between Algorand and the released EVM contracts of version 2.0. */
@Tag("clients")
final class AlgorandAuditReleasedTest extends AlgorandAuditTestBase {
  @Override
  ContractsVersion version() {
    return ReleasedContracts.VERSION_2_0;
  }

  @Test
  void anErc20TokenIsBackedOnItsWayThereAndBack() throws IOException {
    BridgeAddress address = newErc20();
    Origin duck = new Origin(EVM, address);
    assertAfterPruning(duck, InFlight.TRANSFERS, 0); // It has no wrapped asset yet.
    bridge.run(
        tokens
            .reader
            .client()
            .registerWrapped(bridge.admin, duck, new TokenClient.Wrapping("Duck", "DUCK", 8, 10)));
    long asset = tokens.reader.token(duck).orElseThrow().asset();
    Unrecorded.run(user.group(bridge.apps, List.of(Transaction.optIn(user.signer(), asset))));

    tokens.sendToAlgorand(1, address, amount(duck, 9), user.address());
    assertAfterPruning(duck, InFlight.TRANSFERS, 9);
    BigInteger withDust = amount(duck, 1).add(BigInteger.ONE);
    tokens.sendToAlgorand(1, address, withDust, user.address());
    bridge.deliverToAlgorand();
    assertEquals(withDust, row(assertSolvent("dust"), duck).inFlight(InFlight.REFUNDS));

    tokens.sendToEvm(user, asset, UNIT, EVM_USER);
    deliverAll();
    tokens.limitOnEvm(address, true);
    tokens.sendToEvm(user, asset, 2 * UNIT, EVM_USER);
    deliverAll();
    assertEquals(amount(duck, 2), row(assertSolvent("delayed"), duck).origin().delayed());
    tokens.cancelLastOnEvm();
    deliverAll();
    assertAfterPruning(duck, InFlight.CLAIMS, 2);
    assertEquals(amount(duck, 6), row(audit(), duck).wrapped().supply());
    cli.run(AUDIT).succeeds("contracts version 2.0", "DUCK of chain 31337 (" + address.toHex());
  }

  @Test
  void giftsToTheBridgeAndAnOversizedTransferRaiseNoAlarm() throws IOException {
    Address escrow = tokens.reader.client().address();
    Unrecorded.run(
        user.group(
            bridge.apps,
            List.of(
                Transaction.pay(user.signer(), escrow, UNIT),
                Transaction.transferAsset(
                    user.signer(), tokens.wrappedEther, escrow, BigInteger.valueOf(UNIT)))));
    assertEquals(amount(ALGO, 301), row(assertSolvent("gifts"), ALGO).origin().balance());

    tokens.sendToAlgorand(
        1, BridgeAddress.ZERO, amount(ETHER, 2), EVM_USER, Bytes.repeat((byte) 1, 3_900));
    bridge.deliverToAlgorand();
    assertInFlight(ETHER, InFlight.CLAIMS, 2);
    deliverAll();
    assertAfterPruning(ETHER, InFlight.CLAIMS, 2);
  }

  /** Deploys and registers a token, which the user holds and has approved. */
  private BridgeAddress newErc20() throws IOException {
    ChainClient chain = bridge.evm.chain().chain();
    Wallet holder = Wallet.open(chain, new UnrecordedKey(Accounts.key(1)));
    String address =
        chain.deploy(
            holder, TestToken.BINARY, List.of(new Utf8String("Duck"), new Utf8String("DUCK")));
    TestToken token = chain.load(TestToken::load, address);
    BigInteger supply = BigInteger.TEN.pow(20);
    holder.send(token, BigInteger.ZERO, token.mint(holder.address(), supply));
    holder.send(token, BigInteger.ZERO, token.approve(evmFile().bridge().toHex(), supply));
    tokens.asEvmAdmin(tokens.contract.registerHome(address));
    return BridgeAddress.fromHex(address);
  }
}
