package dev.mallard.testnet.attack;

import dev.mallard.c3b.ack.LastCrossing;
import dev.mallard.c3b.ack.PhiList;
import dev.mallard.c3b.ack.SignedAck;
import dev.mallard.c3b.stream.Attestation;
import dev.mallard.certify.SignedAttestation;
import dev.mallard.chain.EntryFact;
import dev.mallard.chain.Outcome;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.attack.Attack.Attacker;
import dev.mallard.wire.PeerMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Attacks by one Byzantine validator of each chain, which has its real keys and a connection to
 * every honest node.
 */
final class ValidatorAttacks {
  /** The maximum size of a validator set. */
  private static final int SIGNERS_MAX = 4096;

  /**
   * Enough signers to pass the stake threshold of a small network, so that the victim verifies the
   * signatures.
   */
  private static final int SIGNERS_FEW = 3;

  private static final Duration BEFORE_RETURN = Duration.ofMillis(250);
  private static final int AT_ONCE = 50;
  private static final int WINDOW = 1024;
  private static final int FAR = 1_000_000;
  private static final int PHI_BITS = 256;

  private ValidatorAttacks() {}

  static List<Attack> all() {
    return List.of(
        attack(
            "junk-certificates",
            "sends certificates with 4096 signatures that nobody made",
            Duration.ofMillis(50),
            ValidatorAttacks::tellJunkCertificate),
        attack(
            "false-bundles",
            "sends bundles that nobody sent",
            Duration.ofMillis(20),
            ValidatorAttacks::tellFalseBundles),
        attack(
            "bad-signatures",
            "sends acks and attestations that nobody signed",
            Duration.ofMillis(20),
            ValidatorAttacks::tellBadSignatures),
        attack(
            "far-attestations",
            "signs bundles far ahead of its chain",
            Duration.ofMillis(20),
            ValidatorAttacks::tellFarAttestations),
        attack(
            "equivocation",
            "signs two different bundles for each number",
            Duration.ofMillis(20),
            ValidatorAttacks::tellTwoStories),
        attack(
            "false-acks",
            "acknowledges what was never sent, and nothing, in turn",
            Duration.ofMillis(20),
            ValidatorAttacks::tellFalseAcks),
        attack(
            "false-news",
            "announces bundles that there will never be, and asks for all there were",
            Duration.ofMillis(10),
            ValidatorAttacks::tellFalseNews),
        attack(
            "other-epochs",
            "speaks for epochs that are over, and for those to come",
            Duration.ofMillis(20),
            ValidatorAttacks::tellOfOtherEpochs),
        attack(
            "renewals",
            "asks for new signatures of all there was, and signs what nobody has asked for",
            Duration.ofMillis(10),
            ValidatorAttacks::tellOfRenewals),
        attack(
            "false-facts",
            "asks about all messages there were, and answers what nobody has asked",
            Duration.ofMillis(10),
            ValidatorAttacks::tellFalseFacts),
        attack(
            "false-contacts",
            "tells that others are where nobody is",
            Duration.ofMillis(20),
            ValidatorAttacks::tellFalseContacts),
        attack(
            "bad-frames",
            "sends frames that are too large, half, or no frames",
            Duration.ofMillis(10),
            ValidatorAttacks::tellBadFrames),
        attack(
            "deaf",
            "asks for answers and reads none",
            Duration.ofMillis(10),
            ValidatorAttacks::askAndNotListen),
        attack(
            "reconnects",
            "connects again and again",
            Duration.ofMillis(10),
            (lane, line) -> {
              line.close();
              throw new IOException("on purpose");
            }));
  }

  private static Attack attack(String name, String what, Duration pause, Lane.Step step) {
    return new Attack(
        name,
        Attacker.VALIDATOR,
        what,
        scene ->
            scene
                .lanes()
                .all()
                .forEach(lane -> scene.repeat(1, BEFORE_RETURN, number -> lane.take(step, pause))));
  }

  private static List<PeerMessage> several(IntFunction<PeerMessage> message) {
    return IntStream.range(0, AT_ONCE).mapToObj(message).toList();
  }

  private static Attestation ahead(Lane lane, int distance) {
    long built = lane.built(lane.attacker().outgoing());
    return lane.falsehoods().attestation(lane.attacker().outgoing(), built + distance);
  }

  private static void tellJunkCertificate(Lane lane, PeerLine line) throws IOException {
    line.send(
        List.of(
            lane.isLocal()
                ? new PeerMessage.CertificateMessage(
                    lane.falsehoods().certificate(ahead(lane, 1), SIGNERS_MAX))
                : falseBundle(lane, 1, SIGNERS_MAX)));
  }

  private static void tellFalseBundles(Lane lane, PeerLine line) throws IOException {
    line.send(several(i -> falseBundle(lane, 2 + i, SIGNERS_FEW)));
  }

  /**
   * Returns a forged bundle of the victim's incoming stream, as if sent by a source replica or
   * forwarded by a local peer.
   */
  private static PeerMessage falseBundle(Lane lane, int distance, int signers) {
    var stream = lane.isLocal() ? lane.attacker().incoming() : lane.attacker().outgoing();
    long sequence = lane.built(stream) + distance;
    return new PeerMessage.BundleMessage(
        lane.falsehoods().bundle(stream, sequence, signers), sequence, 0);
  }

  private static void tellBadSignatures(Lane lane, PeerLine line) throws IOException {
    line.send(
        several(i ->
            lane.isLocal()
                ? new PeerMessage.AttestationMessage(
                    new SignedAttestation(ahead(lane, 1 + i), lane.falsehoods().signature()))
                : ack(
                    new SignedAck(
                        lane.attacker().incoming(),
                        Epoch.FIRST,
                        i,
                        lane.falsehoods().signature()))));
  }

  private static void tellFarAttestations(Lane lane, PeerLine line) throws IOException {
    line.send(several(i -> attest(lane, ahead(lane, lane.next(WINDOW)))));
  }

  private static void tellTwoStories(Lane lane, PeerLine line) throws IOException {
    int distance = 1 + lane.next(WINDOW);
    line.send(List.of(attest(lane, ahead(lane, distance)), attest(lane, ahead(lane, distance))));
  }

  private static PeerMessage attest(Lane lane, Attestation statement) {
    return new PeerMessage.AttestationMessage(lane.attacker().sign(statement));
  }

  private static void tellFalseAcks(Lane lane, PeerLine line) throws IOException {
    long built = lane.built(lane.attacker().incoming());
    line.send(
        List.of(
            ack(lane.attacker().signAck(built + lane.next(FAR))), ack(lane.attacker().signAck(0))));
  }

  private static PeerMessage ack(SignedAck signed) {
    long[] every = new long[PHI_BITS / Long.SIZE];
    Arrays.fill(every, 0x5555_5555_5555_5554L);
    return new PeerMessage.AckMessage(signed, PhiList.of(every, PHI_BITS), LastCrossing.NONE);
  }

  private static void tellFalseNews(Lane lane, PeerLine line) throws IOException {
    line.send(
        several(i ->
            lane.isLocal()
                ? new PeerMessage.FetchMessage(lane.attacker().incoming(), 1, SIGNERS_MAX)
                : new PeerMessage.AnnounceMessage(
                    lane.attacker().outgoing(), Long.MAX_VALUE - i, Long.MAX_VALUE - i)));
  }

  private static void tellOfOtherEpochs(Lane lane, PeerLine line) throws IOException {
    List<PeerMessage> messages = new ArrayList<>();
    for (int i = 0; i < AT_ONCE; i++) {
      Epoch epoch = new Epoch(i % 2 == 0 ? 1 + i : Long.MAX_VALUE - lane.next(FAR));
      var stream = lane.isLocal() ? lane.attacker().incoming() : lane.attacker().outgoing();
      long sequence = lane.built(stream) + 1 + i;
      messages.add(
          new PeerMessage.BundleMessage(
              lane.falsehoods().bundle(stream, epoch, sequence, SIGNERS_FEW), sequence, sequence));
      messages.add(
          lane.isLocal()
              ? attest(
                  lane,
                  lane.falsehoods()
                      .attestation(
                          lane.attacker().outgoing(),
                          epoch,
                          lane.built(lane.attacker().outgoing()) + i))
              : ack(lane.attacker().signAck(epoch, lane.built(lane.attacker().incoming()) + i)));
    }
    line.send(messages);
  }

  /**
   * Requests re-signed attestations as if the attacker's chain trusted a new validator set, and
   * sends attestations that no node requested.
   */
  private static void tellOfRenewals(Lane lane, PeerLine line) throws IOException {
    StreamId asked = lane.attacker().incoming();
    StreamId signed = lane.attacker().outgoing();
    int epochs = lane.next(FAR);
    line.send(
        several(
            i -> new PeerMessage.RenewMessage(asked, new Epoch(1L + epochs % (1 + i)), 1L + i)));
    line.send(
        several(i -> attest(lane, lane.falsehoods().attestation(signed, 1L + lane.next(WINDOW)))));
  }

  /**
   * Sends queries about messages, and unsolicited false facts. They must neither falsify the status
   * that users see nor overload the node.
   */
  private static void tellFalseFacts(Lane lane, PeerLine line) throws IOException {
    StreamId in = lane.attacker().incoming();
    StreamId out = lane.attacker().outgoing();
    line.send(several(i -> new PeerMessage.AskMessage(in, 1L + i)));
    line.send(
        several(i ->
            new PeerMessage.FactMessage(
                in,
                1L + i,
                List.of(
                    new EntryFact(
                        lane.falsehoods().attestation(out, 1L + i).acc(),
                        i,
                        Optional.of(Outcome.FAILED),
                        Bytes.repeat((byte) i, EntryFact.REASON_BYTES_MAX),
                        Optional.empty())))));
  }

  /**
   * Sends forged contacts for the honest nodes. A victim that accepted them could no longer dial
   * any peer.
   */
  private static void tellFalseContacts(Lane lane, PeerLine line) throws IOException {
    Endpoint nowhere = new Endpoint("127.0.0.1", 1);
    line.send(
        several(i ->
            new PeerMessage.ContactsMessage(
                lane.peers().stream()
                    .map(peer ->
                        lane.attacker().contact(peer, nowhere, lane.falsehoods().signature()))
                    .toList())));
  }

  private static void tellBadFrames(Lane lane, PeerLine line) throws IOException {
    switch (lane.next(4)) {
      case 0 -> line.write(ByteBuffer.allocate(Integer.BYTES).putInt(-1).array());
      case 1 -> line.write(ByteBuffer.allocate(Integer.BYTES).putInt(Integer.MAX_VALUE).array());
      case 2 -> line.write(lane.falsehoods().signature().compact().toArrayUnsafe());
      default -> line.write(ByteBuffer.allocate(1 << 20).putInt(4 << 20).array());
    }
  }

  /**
   * Stops reading from the connection, and sends fetch requests to a local victim or stale acks to
   * a remote one.
   */
  private static void askAndNotListen(Lane lane, PeerLine line) throws IOException {
    line.setReading(false);
    long built = lane.built(lane.attacker().outgoing());
    line.send(
        several(i ->
            lane.isLocal()
                ? new PeerMessage.FetchMessage(lane.attacker().incoming(), 1 + i, SIGNERS_MAX)
                : ack(lane.attacker().signAck(Math.max(0, built - i)))));
  }
}
