package dev.mallard.testnet.game;

import static java.math.BigInteger.ONE;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.testnet.harness.ForgedValues;
import java.math.BigInteger;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.tuweni.bytes.Bytes;

/** Draws the entries that the forgers deliver. They still lack their indexes. */
final class ForgedEntries {
  private static final Bytes FORGER = Bytes.fromHexString(Account.FORGER.address());
  private static final int TOKEN_BYTES = 28;
  private static final int KIND_DISTURBANCE = 5;
  private static final int KIND_CANCELLATION = 6;
  private static final int KIND_NOTICE = 7;

  private final GameNetwork network;
  private final SplittableRandom random;

  /** The forgers' genuine transfer from the source, which is the template of their payouts. */
  private final OutboxEntry transfer;

  private final List<OutboxEntry> deposits;

  ForgedEntries(GameNetwork network, SplittableRandom random) throws Exception {
    this.network = network;
    this.random = random;
    this.transfer = transfers(network.forward).getLast();
    this.deposits = transfers(network.reverse);
  }

  private static List<OutboxEntry> transfers(GameStream stream) throws Exception {
    return stream.sent().stream().filter(entry -> !entry.has(OutboxEntry.SYSTEM)).toList();
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /**
   * Returns a random payout amount, which is either at a threshold of the rate limit or drawn from
   * a range that reaches far beyond it.
   */
  BigInteger amount() {
    BigInteger capacity = GameNetwork.CAPACITY;
    BigInteger anHour = GameNetwork.PER_SECOND.multiply(BigInteger.valueOf(3_600));
    return pick(
        List.of(
            capacity,
            capacity.add(ONE),
            capacity.add(anHour),
            Asset.tokens(random.nextInt(1, 100)),
            Asset.tokens(random.nextInt(100, 900)),
            Asset.tokens(random.nextInt(900, 4_000))));
  }

  OutboxEntry payout(Asset asset, BigInteger amount) {
    Bytes payload =
        Bytes.concatenate(
            Bytes.ofUnsignedLong(asset.home().id.longValueExact()),
            Bytes.fromHexString(asset.token().getContractAddress()),
            transfer.payload().slice(TOKEN_BYTES));
    return ForgedValues.withAmount(transfer.withPayload(payload), amount);
  }

  /**
   * Returns a copy of an entry that fails for lack of gas, or expires. If {@code isKept}, the Inbox
   * stores the failed copy for a retry.
   */
  OutboxEntry failingCopy(OutboxEntry entry, boolean isKept) {
    boolean expires = !isKept && random.nextBoolean();
    return new OutboxEntry(
        entry.index(),
        entry.sender(),
        entry.recipient(),
        expires ? entry.gasLimit() : 1_000,
        entry.flags() | (isKept ? OutboxEntry.KEEP : 0),
        expires ? 1 : 0,
        entry.fee(),
        entry.payload());
  }

  /** Returns a genuine deposit on the destination, which is usually the forgers' own. */
  OutboxEntry deposit() {
    return pick(deposits);
  }

  OutboxEntry refund(OutboxEntry deposit) {
    return ForgedValues.failure(deposit.index(), deposit.sender(), deposit.payload());
  }

  OutboxEntry cancellation(OutboxEntry deposit) {
    return system(KIND_CANCELLATION, Bytes.wrap(network.reverse.hash(deposit).toBytes()));
  }

  OutboxEntry notice() {
    return system(KIND_NOTICE, Bytes.of(random.nextInt(2)));
  }

  OutboxEntry disturbance() {
    return system(KIND_DISTURBANCE, Bytes.EMPTY);
  }

  /** Returns a few entries of one kind, with boundary values in their fields. */
  List<OutboxEntry> boundaryValues() {
    ForgedValues values = new ForgedValues(payout(pick(network.assets()), ONE), deposit());
    List<OutboxEntry> kind =
        pick(
            List.of(
                values.receipts(),
                values.answers(),
                values.governance(),
                values.transfers(),
                values.messages(pick(List.of(0, 100, 2_000)))));
    int first = random.nextInt(kind.size());
    return kind.subList(first, Math.min(kind.size(), first + random.nextInt(1, 6)));
  }

  OutboxEntry validatorSet(long epoch, long expiry) {
    return ForgedValues.set(
        epoch, expiry, Account.FORGED_VALIDATOR.key().address(), random.nextInt(1, 4));
  }

  private static OutboxEntry system(int kind, Bytes fields) {
    Bytes payload = Bytes.concatenate(Bytes.of(kind), fields);
    return new OutboxEntry(0, FORGER, FORGER, 0, OutboxEntry.SYSTEM, 0, BigInteger.ZERO, payload);
  }
}
