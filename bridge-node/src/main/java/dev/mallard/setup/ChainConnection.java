package dev.mallard.setup;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tx.Contract;
import org.web3j.utils.Convert;

/**
 * Makes one chain take up another one: its first stake table, the price of messages, the bridge and
 * the tokens there. Both directions are needed; each is the work of its chain's administrator.
 */
public final class ChainConnection {
  private static final BigInteger COIN_DECIMALS = BigInteger.valueOf(18);

  /** For the recipient of the message whose price is told. */
  private static final long USUAL_GAS = 100_000;

  /** What the Outbox has for the price of a unit of gas. */
  private static final int PRICE_BITS = 56;

  private static final MathContext SHOWN = new MathContext(2);

  private final ChainEnd here;

  private final ChainContracts contracts;
  private final BigInteger remote;

  /**
   * @param here the chain that is to take up the other one
   */
  public ChainConnection(ChainEnd here, RsmId other) {
    this.here = here;
    this.contracts = here.contracts();
    this.remote = BigInteger.valueOf(other.value());
  }

  /** Whether this chain has taken up the other one. */
  public boolean isMade() throws IOException {
    return isKnown() && isBound();
  }

  private boolean isKnown() throws IOException {
    return ChainCapacity.isConnected(contracts, remote);
  }

  private boolean isBound() throws IOException {
    return ChainContracts.isSomewhere(ChainContracts.ask(contracts.bridge().peers(remote)));
  }

  /**
   * All steps, also those that are done; both first epochs must be final.
   *
   * @param weiPerGas coins of this chain that a message pays for a unit of gas, there and here
   */
  public Work work(ChainEnd there, BigInteger weiPerGas) throws IOException {
    Optional<ChainCapacity.Choice> limits =
        ChainCapacity.choose(here.file(), here.chain(), there.chain());
    List<Step> steps = new ArrayList<>();
    limits
        .filter(choice -> !choice.isRecorded())
        .ifPresent(choice -> steps.add(lowering(choice.fitting())));
    steps.addAll(
        messages(
            there.finalRegistry().table(),
            CouncilDesk.validatorsOf(there.file(), there.chain()),
            weiPerGas,
            limits
                .map(choice -> ", and fix bundles to it at " + choice.fitting().gasMax() + " gas")
                .orElse("")));
    steps.add(
        new Step(
            "bind the bridge of chain " + remote,
            60_000,
            this::isBound,
            transaction(
                contracts.bridge(),
                contracts.bridge().bindPeer(remote, there.file().bridge().toHex()))));
    steps.add(leaving(BridgeAddress.ZERO, "let this chain's coin leave"));
    for (BridgeAddress token : here.file().tokens()) {
      steps.add(leaving(token, "let token " + token.toHex() + " leave"));
    }
    steps.add(arriving(BridgeAddress.ZERO, "Coin of chain " + remote, "C" + remote, COIN_DECIMALS));
    for (BridgeAddress token : there.file().tokens()) {
      steps.add(arriving(there, token));
    }
    return new Work(here.chain(), here.admin(), BigInteger.ZERO, steps);
  }

  /** The same for a chain without contracts, which has no tokens. */
  public Work work(NamedTable there, BigInteger weiPerGas) throws IOException {
    ChainCapacity.requireConnectable(here, there.table().rsm(), there.table().size());
    return new Work(
        here.chain(),
        here.admin(),
        BigInteger.ZERO,
        messages(there.table(), there.toUpdate().toArray(), weiPerGas, ""));
  }

  /** Must precede {@code addSource}, which fixes the limits. */
  private Step lowering(BundleLimits limits) {
    BigInteger gas = BigInteger.valueOf(limits.gasMax());
    return new Step(
        "limit bundles to chain "
            + remote
            + " to "
            + gas
            + " gas, "
            + limits.entriesMax()
            + " entries and "
            + limits.payloadBytesMax()
            + " payload bytes (every validator here needs a node that reads bundle limits)",
        60_000,
        () -> ChainCapacity.recorded(contracts, remote).equals(limits),
        transaction(
            contracts.outbox(),
            contracts
                .outbox()
                .setBundleLimits(
                    remote,
                    gas,
                    BigInteger.valueOf(limits.entriesMax()),
                    BigInteger.valueOf(limits.payloadBytesMax()))));
  }

  private List<Step> messages(
      StakeTable validators, byte[] update, BigInteger weiPerGas, String limitsNote)
      throws IOException {
    return List.of(
        new Step(
            "register " + validators(validators.size()) + " of chain " + remote + limitsNote,
            200_000 + 9_000L * validators.size(),
            this::isKnown,
            transaction(contracts.inbox(), contracts.inbox().addSource(remote, update))),
        price(signersMax(here.finalRegistry().table()) + signersMax(validators), weiPerGas));
  }

  static String validators(int count) {
    return count == 1 ? "the only validator" : "the " + count + " validators";
  }

  private Step.Act transaction(Contract to, RemoteFunctionCall<?> call) {
    return ChainContracts.transaction(here.chain(), here.admin(), to, call);
  }

  /** Says what a message costs, because the price can later change tenfold at the most. */
  private Step price(long signers, BigInteger weiPerGas) throws IOException {
    BigInteger messageGas =
        ChainContracts.ask(contracts.outbox().messageGasFor(BigInteger.valueOf(signers)));
    String fee = coins(messageGas.add(BigInteger.valueOf(USUAL_GAS)).multiply(weiPerGas));
    if (weiPerGas.bitLength() > PRICE_BITS) {
      throw new IOException(
          "a message to chain "
              + remote
              + " would cost "
              + fee
              + " native tokens, more than the Outbox can ask: look at --coin-value and --wei-per-gas");
    }
    return new Step(
        "set the price of messages to chain "
            + remote
            + ": "
            + fee
            + " native tokens for one with "
            + USUAL_GAS
            + " of gas",
        80_000,
        () -> ChainContracts.ask(contracts.outbox().priceBounds(remote)).component1().signum() > 0,
        transaction(
            contracts.outbox(), contracts.outbox().setPrice(remote, weiPerGas, messageGas)));
  }

  private static String coins(BigInteger wei) {
    return Convert.fromWei(new BigDecimal(wei), Convert.Unit.ETHER)
        .round(SHOWN)
        .stripTrailingZeros()
        .toPlainString();
  }

  /** Signatures in a certificate at the most: those with the least stake sign first. */
  private static long signersMax(StakeTable table) {
    List<BigInteger> stakes = table.stakes().stream().map(Stake::units).sorted().toList();
    BigInteger left = table.total().units();
    int signers = 0;
    while (left.compareTo(table.faultModel().u().units()) > 0) {
      left = left.subtract(stakes.get(signers++));
    }
    return signers;
  }

  private Step leaving(BridgeAddress token, String what) {
    return new Step(
        what,
        100_000,
        () -> ChainContracts.ask(contracts.bridge().isHome(token.toHex())),
        transaction(contracts.bridge(), contracts.bridge().registerHome(token.toHex())));
  }

  private Step arriving(ChainEnd there, BridgeAddress token) throws IOException {
    BridgedToken home = // any ERC-20 token answers these
        BridgedToken.load(
            token.toHex(), there.chain().web3j(), there.chain().reader(), ChainContracts.UNUSED);
    return arriving(
        token,
        ChainContracts.ask(home.name()),
        ChainContracts.ask(home.symbol()),
        ChainContracts.ask(home.decimals()));
  }

  private Step arriving(BridgeAddress token, String name, String symbol, BigInteger decimals) {
    return new Step(
        "make the token that stands for " + symbol + " of chain " + remote,
        900_000,
        () ->
            ChainContracts.isSomewhere(
                ChainContracts.ask(contracts.bridge().bridged(remote, token.toHex()))),
        transaction(
            contracts.bridge(),
            contracts.bridge().registerWrapped(remote, token.toHex(), name, symbol, decimals)));
  }
}
