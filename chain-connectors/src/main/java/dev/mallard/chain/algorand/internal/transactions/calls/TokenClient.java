package dev.mallard.chain.algorand.internal.transactions.calls;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.EntryHeader;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Builds the calls that accounts may make to a TokenBridge. A method that returns a list returns
 * the necessary payments, followed by the call.
 */
public record TokenClient(long id) {

  public static final AbiMethod SEND =
      AbiMethod.of("send(pay,txn,uint64,byte[],address,uint64,uint64,uint64)uint64");
  public static final AbiMethod QUOTE = AbiMethod.of("quote(uint64,uint64)uint64");
  public static final AbiMethod REGISTER_WRAPPED =
      AbiMethod.of("register_wrapped(pay,uint64,byte[20],byte[],byte[],uint64,uint64)uint64");
  private static final AbiMethod CREATE = AbiMethod.of("create(uint64)void");
  private static final AbiMethod BIND_PEER =
      AbiMethod.of("bind_peer(pay,uint64,byte[20],uint64)void");
  private static final AbiMethod SET_ARRIVAL_GAS =
      AbiMethod.of("set_arrival_gas(uint64,uint64)void");
  private static final AbiMethod ADD_SLOTS = AbiMethod.of("add_slots(pay,uint64,uint64)void");
  private static final AbiMethod REGISTER_HOME =
      AbiMethod.of("register_home(pay,uint64,uint64)void");
  private static final AbiMethod SET_LIMIT =
      AbiMethod.of("set_limit(uint64,byte[20],uint64,uint64,uint64)void");
  public static final AbiMethod RELEASE = AbiMethod.of("release(byte[20],address)void");
  private static final AbiMethod CANCEL = AbiMethod.of("cancel(byte[20])void");
  private static final AbiMethod HOLD_PAYOUTS = AbiMethod.of("hold_payouts(uint64)void");
  private static final AbiMethod END_HOLD = AbiMethod.of("end_hold(uint64)void");
  private static final AbiMethod CLAIM =
      AbiMethod.of("claim(byte[20],uint64," + EntryHeader.TYPE + ")void");

  /**
   * A transfer to send.
   *
   * @param asset the asset, or 0 for ALGO
   * @param recipient 20 bytes on an EVM chain, and 32 on another Algorand network
   * @param nonce a random number; a sender can use each once
   * @param deadline the latest time of arrival in seconds, or 0 for none
   * @param extraGas gas beyond what every transfer to that destination gets
   */
  public record Transfer(
      long asset,
      BigInteger amount,
      RsmId destination,
      Bytes recipient,
      Address refundTo,
      long nonce,
      long deadline,
      long extraGas) {}

  /**
   * The permanent description of a wrapped asset.
   *
   * @param name at most 32 bytes in UTF-8
   * @param symbol at most 8 bytes in UTF-8
   * @param droppedDecimals how many more decimals the token has on its origin chain
   */
  public record Wrapping(String name, String symbol, int decimals, int droppedDecimals) {}

  public static Transaction create(Generation generation, Signer sender, long outbox) {
    return Transaction.create(sender, generation.tokenBridge().programs(), CREATE.encode(outbox));
  }

  /**
   * Returns the TokenBridge's account, which holds the locked tokens and the unissued supply of
   * wrapped assets.
   */
  public Address address() {
    return Address.ofApplication(id);
  }

  public List<Transaction> bindPeer(
      Signer admin, RsmId chain, BridgeAddress bridge, long arrivalGas) {
    return BIND_PEER.payAndCall(admin, id, Deposits.PEER, chain, bridge, arrivalGas);
  }

  /** Sets the gas of each transfer to a chain: 150,000 to 600,000. */
  public Transaction setArrivalGas(Signer admin, RsmId chain, long arrivalGas) {
    return SET_ARRIVAL_GAS.call(admin, id, chain, arrivalGas);
  }

  /** Pays, permanently, for the storage of more delayed payouts of transfers from a chain. */
  public List<Transaction> addSlots(Signer sender, RsmId chain, long slots) {
    return ADD_SLOTS.payAndCall(
        sender, id, Math.multiplyExact(slots, Deposits.RECORD), chain, slots);
  }

  /** Allows deposits of an asset, or of ALGO as asset 0, towards one chain. */
  public List<Transaction> registerHome(Signer admin, long asset, RsmId chain) {
    return REGISTER_HOME.payAndCall(admin, id, Deposits.TOKEN, asset, chain);
  }

  /** Creates a wrapped asset, whose id {@link #REGISTER_WRAPPED} decodes. */
  public List<Transaction> registerWrapped(Signer admin, Origin origin, Wrapping wrapping) {
    return REGISTER_WRAPPED.payAndCall(
        admin,
        id,
        Deposits.TOKEN,
        origin.chain(),
        origin.token(),
        Bytes.wrap(wrapping.name().getBytes(StandardCharsets.UTF_8)),
        Bytes.wrap(wrapping.symbol().getBytes(StandardCharsets.UTF_8)),
        wrapping.decimals(),
        wrapping.droppedDecimals());
  }

  /** Sets a rate limit, in the asset's smallest unit. A capacity of zero removes it. */
  public Transaction setLimit(
      Signer admin, Origin origin, RsmId chain, BigInteger capacity, BigInteger perSecond) {
    return SET_LIMIT.call(admin, id, origin.chain(), origin.token(), chain, capacity, perSecond);
  }

  /** Returns a read-only call, whose result {@link #QUOTE} decodes. */
  public Transaction quote(Signer sender, RsmId destination, long extraGas) {
    return QUOTE.call(sender, id, destination, extraGas);
  }

  /**
   * Returns the payment of the fee, the deposit, and the call, whose result {@link #SEND} decodes.
   *
   * @param fee at least the quote; the change returns to the sender
   */
  public List<Transaction> send(Signer sender, long fee, Transfer transfer) {
    List<Transaction> paidCall =
        SEND.payAndCall(
            sender,
            id,
            fee,
            transfer.destination(),
            transfer.recipient(),
            transfer.refundTo(),
            transfer.nonce(),
            transfer.deadline(),
            transfer.extraGas());
    Transaction deposit =
        transfer.asset() == 0
            ? Transaction.pay(sender, address(), transfer.amount().longValueExact())
            : Transaction.transferAsset(sender, transfer.asset(), address(), transfer.amount());
    // The note keeps equal deposits of one group from having the same id.
    return List.of(
        paidCall.getFirst(),
        deposit.withNote(Bytes.ofUnsignedLong(transfer.nonce())),
        paidCall.getLast().withSpareBudget(OutboxClient.SEND_SPARE_BUDGET));
  }

  /** Pays a waiting payout. Only its owner may name a receiver other than itself. */
  public Transaction release(Signer sender, BridgeAddress payout, Address receiver) {
    return RELEASE.call(sender, id, payout, receiver);
  }

  public Transaction cancel(Signer admin, BridgeAddress payout) {
    return CANCEL.call(admin, id, payout);
  }

  /** Stops all payouts of transfers and refunds from a chain for 7 days, or renews such a hold. */
  public Transaction holdPayouts(Signer admin, RsmId chain) {
    return HOLD_PAYOUTS.call(admin, id, chain);
  }

  public Transaction endHold(Signer guardian, RsmId chain) {
    return END_HOLD.call(guardian, id, chain);
  }

  /**
   * Refunds the sent transfer with the given ticket (record name). {@code cancellation} is the
   * stored entry by which the other chain has cancelled the transfer's payout.
   */
  public Transaction claim(Signer sender, BridgeAddress ticket, OutboxEntry cancellation) {
    return CLAIM.call(
        sender, id, ticket, cancellation.index(), EntryHeader.of(cancellation).fields());
  }
}
