package dev.mallard.operations.flow.audit;

import static org.junit.jupiter.api.Assertions.fail;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.OpenItem;
import dev.mallard.operations.family.model.audit.StreamFault;
import dev.mallard.operations.family.model.audit.TokenAccounts;
import dev.mallard.operations.family.model.audit.TokenAccounts.Escrow;
import dev.mallard.operations.family.model.audit.TokenAccounts.IssuerAction;
import dev.mallard.operations.family.model.audit.TokenAccounts.Supply;
import dev.mallard.operations.family.model.audit.TokenEntry;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.stream.BundleEnd;
import dev.mallard.operations.family.model.stream.StreamEnds;
import dev.mallard.operations.family.model.stream.StreamEnds.Certified;
import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.tuweni.bytes.Bytes;

/** One chain of a connection, whose only token is the native token of chain 1. */
final class FakeSnapshot implements Snapshot {
  private static final KeccakAccumulator ACCUMULATOR = new KeccakAccumulator();
  private static final Bytes BRIDGE = Bytes.repeat((byte) 7, 20);

  final List<Long> pending = new ArrayList<>();
  final List<OpenItem> open = new ArrayList<>();
  final Map<Hash32, Hash32> refundsByCause = new HashMap<>();
  final List<String> controllers = new ArrayList<>();
  StreamPosition accepted = StreamPosition.START;
  Optional<IssuerAction> issuerAction = Optional.empty();
  Supplier<Snapshot> newest = () -> this;
  Optional<String> balanceFailure = Optional.empty();
  boolean isPruned;
  boolean isReorgSearchSlow;
  long voidUntil;

  /** The escrow on chain 1, and the wrapped supply on the other chain. */
  long amount = 100;

  private final StreamId outgoing;
  private final List<OutboxEntry> entries = new ArrayList<>();
  private final List<TokenEntry.Transfer> records = new ArrayList<>();
  private boolean isStateDropped;
  private StreamPosition sent = StreamPosition.START;

  FakeSnapshot(long id, long remote) {
    this.outgoing = new StreamId(new RsmId(id), new RsmId(remote));
  }

  TokenEntry.Transfer transfer(long units) {
    amount += isOrigin() ? units : -units;
    Bytes payload = payload(units);
    Hash32 hash = append(OutboxEntry.RECEIPT, payload);
    records.add(
        new TokenEntry.Transfer(
            entries.size(),
            hash,
            accounts().refundId(entries.size(), payload),
            TokenEntry.Amount.of(payload).orElseThrow()));
    return records.getLast();
  }

  Hash32 reject(TokenEntry.Transfer transfer) {
    return append(
        OutboxEntry.SYSTEM,
        Bytes.concatenate(
            Bytes.of(2),
            Bytes.ofUnsignedLong(transfer.index()),
            Bytes.of(2),
            BRIDGE,
            Bytes.of(0, 0),
            payload(transfer.amount().units().longValueExact())));
  }

  Hash32 cancel(Hash32 cause) {
    return append(OutboxEntry.SYSTEM, Bytes.concatenate(Bytes.of(6), Bytes.wrap(cause.toBytes())));
  }

  private static Bytes payload(long units) {
    return Bytes.wrap(ByteBuffer.allocate(100).putLong(0, 1).putLong(52, units).array());
  }

  private Hash32 append(int flags, Bytes payload) {
    entries.add(
        new OutboxEntry(
            entries.size() + 1L, BRIDGE, BRIDGE, 0, flags, 0, BigInteger.ZERO, payload));
    Hash32 hash = ACCUMULATOR.entryHash(outgoing, entries.getLast());
    sent = new StreamPosition(entries.size(), KeccakAccumulator.extend(sent.acc(), hash));
    return hash;
  }

  private boolean isOrigin() {
    return outgoing.source().value() == 1;
  }

  @Override
  public StreamEnds streams() {
    return new StreamEnds(outgoing, sent, accepted, pending, /* isCatchingUp= */ false);
  }

  @Override
  public Deployment deployment() {
    return (Deployment)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Deployment.class},
            (_, method, _) ->
                switch (method.getName()) {
                  case "pin" -> advance();
                  case "id" -> outgoing.source();
                  case "label" -> "chain " + outgoing.source();
                  default -> fail("solvency does not depend on " + method);
                });
  }

  @Override
  public long block() {
    return fail("solvency does not depend on the block's number");
  }

  @Override
  public Instant time() {
    return fail("solvency does not depend on the time");
  }

  @Override
  public InboxTrust trust() {
    return fail("solvency does not depend on validator sets");
  }

  @Override
  public BundleEnd readAccepted() {
    return fail("solvency does not depend on bundles");
  }

  @Override
  public Snapshot advance() {
    return newest.get();
  }

  @Override
  public boolean isCanonical() {
    return true;
  }

  @Override
  public TokenAccounts accounts() {
    return new TokenAccounts(
        bridge(),
        isOrigin() ? List.of(BridgeAddress.ZERO) : List.of(),
        List.of(),
        Map.of(),
        open,
        records,
        refundsByCause,
        PayloadHash.KECCAK,
        /* checksRefunds= */ true,
        /* canRewind= */ true,
        voidUntil);
  }

  @Override
  public AuditReport.Chain summary() {
    return fail("solvency does not depend on governance");
  }

  StreamPosition sent() {
    return sent;
  }

  @Override
  public Optional<String> readSent(Predicate<OutboxEntry> reader) {
    return !isPruned && entries.reversed().stream().anyMatch(reader)
        ? Optional.empty()
        : Optional.of("pruned");
  }

  @Override
  public Lookup<Certified> lastCertificate() {
    return new Lookup.NotYet<>();
  }

  @Override
  public Lookup<StreamFault> findReorg(Snapshot destination) {
    isStateDropped = isReorgSearchSlow;
    return new Lookup.NotYet<>();
  }

  BridgeAddress bridge() {
    return BridgeAddress.of(BRIDGE.toArray());
  }

  @Override
  public Escrow escrow(BridgeAddress token) throws IOException {
    if (isStateDropped) {
      throw new IOException("missing trie node");
    }
    return new Escrow(
        Optional.empty(),
        BigInteger.valueOf(amount),
        BigInteger.ZERO,
        BigInteger.valueOf(balanceFailure.isPresent() ? 0 : amount),
        balanceFailure,
        Optional.empty(),
        issuerAction,
        List.of());
  }

  @Override
  public Optional<Supply> supply(BridgeAddress origin) {
    return Optional.of(
        new Supply(
            bridge(),
            Optional.empty(),
            "T",
            0,
            BigInteger.valueOf(amount),
            Optional.empty(),
            controllers));
  }

  @Override
  public boolean isRefundable(Hash32 refund) {
    return records.stream().anyMatch(transfer -> transfer.refund().equals(refund));
  }

  @Override
  public boolean isKept(OutboxEntry answer) {
    return false;
  }

  @Override
  public boolean isVoid(Hash32 entry) {
    return false;
  }
}
