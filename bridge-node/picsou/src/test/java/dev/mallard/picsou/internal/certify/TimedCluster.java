package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.Validator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A simulated cluster of certifiers with equal stake, which runs in virtual time and uses fake
 * signatures.
 */
final class TimedCluster {
  static final int QUANTUM = 256;
  private static final int TICK_MILLIS = 100;
  private static final Signature SIGNATURE = new Signature(Bytes.wrap(new byte[Signature.BYTES]));

  /** An effect that a replica emitted, with its virtual time. */
  record Event(long atMillis, int replica, CertifyEffect effect) {}

  final StakeTable table;
  final List<Event> events = new ArrayList<>();

  /** The replicas that appear connected but send nothing. */
  final BitSet silent = new BitSet();

  final BitSet down = new BitSet();
  BiPredicate<Integer, CertifyEffect> isWithheld = (replica, effect) -> false;
  long delayMillis = 20;
  long now;

  private final List<Certifier> certifiers = new ArrayList<>();
  private final TreeMap<Long, List<Runnable>> due = new TreeMap<>();
  private final List<BuiltBundle> bundles = Blocks.bundles(300);

  TimedCluster(int size) {
    List<Validator> rows =
        IntStream.range(0, size)
            .mapToObj(i ->
                new Validator(
                    i,
                    BridgeAddress.of(
                        ByteBuffer.allocate(BridgeAddress.ADDRESS_BYTES).putInt(i + 1).array()),
                    Stake.of(1)))
            .toList();
    table =
        new StakeTable(Blocks.STREAM.source(), Epoch.FIRST, rows, FaultModel.bft(Stake.of(size)));
    for (int i = 0; i < size; i++) {
      Routing routing =
          new Routing(Routing.ALL_TO_ALL_MAX, QUANTUM, peer -> !down.get(indexOf(peer)));
      certifiers.add(new Certifier(StakeTables.only(table), table.replica(i), 1024, 0, routing));
    }
    tick();
  }

  private void tick() {
    all().forEach(i -> step(i, new CertifyInput.Tick()));
    after(TICK_MILLIS, this::tick);
  }

  IntStream all() {
    return IntStream.range(0, table.size());
  }

  IntStream correct() {
    return all().filter(i -> !silent.get(i) && !down.get(i));
  }

  int indexOf(ReplicaId replica) {
    return table.indexOf(replica).orElseThrow();
  }

  List<Integer> collectors(long sequence) {
    return new CollectorOrder(table, QUANTUM).of(sequence).stream().map(this::indexOf).toList();
  }

  Certifier certifier(int replica) {
    return certifiers.get(replica);
  }

  Attestation statement(int sequence) {
    return Attestations.of(bundles.get(sequence - 1).header());
  }

  static SignedAttestation signed(Attestation attestation) {
    return new SignedAttestation(attestation, SIGNATURE);
  }

  void build(int replica, int sequence) {
    BuiltBundle bundle = bundles.get(sequence - 1);
    step(replica, new CertifyInput.BundleDurable(bundle.header(), bundle.body(), Optional.empty()));
  }

  /**
   * Makes all replicas build a bundle, and returns the milliseconds until all correct replicas have
   * certified it.
   */
  long certify(int sequence) {
    all().forEach(i -> build(i, sequence));
    return awaitCertified(sequence);
  }

  long awaitCertified(int sequence) {
    long since = now;
    while (correct().anyMatch(i -> certifier(i).certified() < sequence)) {
      if (now - since > 60_000) {
        throw new AssertionError("bundle " + sequence + " is not certified");
      }
      advance(due.firstKey() - now);
    }
    return now - since;
  }

  void advance(long millis) {
    long until = now + millis;
    while (due.firstKey() <= until) {
      now = due.firstKey();
      due.pollFirstEntry().getValue().forEach(Runnable::run);
    }
    now = until;
  }

  List<Event> events(Class<? extends CertifyEffect> kind) {
    return events.stream().filter(event -> kind.isInstance(event.effect())).toList();
  }

  /**
   * Returns the number of attestations and certificates sent since the events were last cleared.
   */
  int messages() {
    return events(CertifyEffect.SendAttestation.class).size()
        + events(CertifyEffect.SendCertificate.class).size();
  }

  void step(int replica, CertifyInput input) {
    if (!silent.get(replica) && !down.get(replica)) {
      certifier(replica).step(now, input, effect -> execute(replica, effect));
    }
  }

  private void execute(int replica, CertifyEffect effect) {
    if (isWithheld.test(replica, effect)) {
      return;
    }
    events.add(new Event(now, replica, effect));
    ReplicaId from = table.replica(replica);
    switch (effect) {
      case CertifyEffect.Sign sign ->
          after(0, () -> step(replica, new CertifyInput.Signed(signed(sign.attestation()))));
      case CertifyEffect.SendAttestation send ->
          send(send.replica(), new CertifyInput.AttestationArrived(from, send.signed()));
      case CertifyEffect.SendCertificate send ->
          send(send.replica(), new CertifyInput.CertificateArrived(from, send.certificate()));
      case CertifyEffect.SendConflict send ->
          send(send.replica(), new CertifyInput.ConflictArrived(send.signer(), send.statements()));
      default -> {}
    }
  }

  private void send(ReplicaId to, CertifyInput input) {
    after(delayMillis, () -> step(indexOf(to), input));
  }

  private void after(long millis, Runnable work) {
    due.computeIfAbsent(now + millis, any -> new ArrayList<>()).add(work);
  }
}
