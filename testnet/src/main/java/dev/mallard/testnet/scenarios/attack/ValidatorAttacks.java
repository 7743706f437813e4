package dev.mallard.testnet.scenarios.attack;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.Outcome;
import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.scenarios.attack.Attack.Attacker;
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
   * The number of signers that a forged certificate names. It meets the stake threshold of four
   * validators with equal stakes, so on such a chain the victim must verify the signatures to
   * reject the certificate.
   */
  private static final int SIGNERS_FEW = 3;

  private static final Duration RECONNECT_DELAY = Duration.ofMillis(250);
  private static final int MESSAGES_PER_FRAME = 50;
  private static final int WINDOW = 1024;
  private static final int FAR_AHEAD = 1_000_000;
  private static final int PHI_BITS = 256;

  private ValidatorAttacks() {}

  static List<Attack> all() {
    return List.of(
        attack(
            "junk-certificates",
            "sends certificates with 4096 forged signatures",
            Duration.ofMillis(50),
            ValidatorAttacks::sendJunkCertificate),
        attack(
            "false-bundles",
            "sends forged bundles",
            Duration.ofMillis(20),
            ValidatorAttacks::sendForgedBundles),
        attack(
            "bad-signatures",
            "sends acks and attestations with invalid signatures",
            Duration.ofMillis(20),
            ValidatorAttacks::sendBadSignatures),
        attack(
            "far-attestations",
            "signs bundles far ahead of its chain",
            Duration.ofMillis(20),
            ValidatorAttacks::sendFarAttestations),
        attack(
            "equivocation",
            "signs two different bundles for each sequence number",
            Duration.ofMillis(20),
            ValidatorAttacks::equivocate),
        attack(
            "false-acks",
            "alternates between acks for unsent bundles and acks for nothing",
            Duration.ofMillis(20),
            ValidatorAttacks::sendFalseAcks),
        attack(
            "false-news",
            "announces nonexistent bundles, and requests all past ones",
            Duration.ofMillis(10),
            ValidatorAttacks::sendFalseAnnouncements),
        attack(
            "other-epochs",
            "sends bundles, attestations and acks for past and future epochs",
            Duration.ofMillis(20),
            ValidatorAttacks::sendForOtherEpochs),
        attack(
            "renewals",
            "requests new signatures for past bundles, and sends unsolicited attestations",
            Duration.ofMillis(10),
            ValidatorAttacks::sendFalseRenewals),
        attack(
            "false-facts",
            "queries past messages, and sends unsolicited false responses",
            Duration.ofMillis(10),
            ValidatorAttacks::sendFalseFacts),
        attack(
            "false-contacts",
            "advertises false addresses for other validators",
            Duration.ofMillis(20),
            ValidatorAttacks::sendForgedContacts),
        attack(
            "bad-frames",
            "sends oversized, truncated and malformed frames",
            Duration.ofMillis(10),
            ValidatorAttacks::sendBadFrames),
        attack(
            "deaf",
            "sends requests and reads no responses",
            Duration.ofMillis(10),
            ValidatorAttacks::requestWithoutReading),
        attack(
            "reconnects",
            "disconnects and reconnects repeatedly",
            Duration.ofMillis(10),
            (channel, connection) -> {
              connection.close();
              throw new IOException("on purpose");
            }));
  }

  private static Attack attack(
      String name, String description, Duration pause, AttackChannel.Step step) {
    return new Attack(
        name,
        Attacker.VALIDATOR,
        description,
        context ->
            context
                .channels()
                .all()
                .forEach(channel ->
                    context.repeat(1, RECONNECT_DELAY, number -> channel.takeTurn(step, pause))));
  }

  private static List<PeerMessage> batchOf(IntFunction<PeerMessage> message) {
    return IntStream.range(0, MESSAGES_PER_FRAME).mapToObj(message).toList();
  }

  private static Attestation attestationAhead(AttackChannel channel, int distance) {
    long built = channel.builtBundles(channel.attacker().outgoing());
    return channel.forger().attestation(channel.attacker().outgoing(), built + distance);
  }

  private static void sendJunkCertificate(AttackChannel channel, ByzantineConnection connection)
      throws IOException {
    connection.send(
        List.of(
            channel.isLocal()
                ? new PeerMessage.CertificateMessage(
                    channel.forger().certificate(attestationAhead(channel, 1), SIGNERS_MAX))
                : forgedBundle(channel, 1, SIGNERS_MAX)));
  }

  private static void sendForgedBundles(AttackChannel channel, ByzantineConnection connection)
      throws IOException {
    connection.send(batchOf(i -> forgedBundle(channel, 2 + i, SIGNERS_FEW)));
  }

  /**
   * Returns a message with a forged bundle of the victim's incoming stream. Its sequence number is
   * {@code distance} past that of the last genuine bundle.
   */
  private static PeerMessage forgedBundle(AttackChannel channel, int distance, int signers) {
    var stream = channel.isLocal() ? channel.attacker().incoming() : channel.attacker().outgoing();
    long sequence = channel.builtBundles(stream) + distance;
    return new PeerMessage.BundleMessage(
        channel.forger().bundle(stream, sequence, signers), sequence, 0);
  }

  private static void sendBadSignatures(AttackChannel channel, ByzantineConnection connection)
      throws IOException {
    connection.send(
        batchOf(i ->
            channel.isLocal()
                ? new PeerMessage.AttestationMessage(
                    new SignedAttestation(
                        attestationAhead(channel, 1 + i), channel.forger().signature()))
                : ack(
                    new SignedAck(
                        channel.attacker().incoming(),
                        Epoch.FIRST,
                        i,
                        channel.forger().signature()))));
  }

  private static void sendFarAttestations(AttackChannel channel, ByzantineConnection connection)
      throws IOException {
    connection.send(batchOf(i -> attest(channel, attestationAhead(channel, channel.next(WINDOW)))));
  }

  private static void equivocate(AttackChannel channel, ByzantineConnection connection)
      throws IOException {
    int distance = 1 + channel.next(WINDOW);
    connection.send(
        List.of(
            attest(channel, attestationAhead(channel, distance)),
            attest(channel, attestationAhead(channel, distance))));
  }

  private static PeerMessage attest(AttackChannel channel, Attestation statement) {
    return new PeerMessage.AttestationMessage(channel.attacker().sign(statement));
  }

  private static void sendFalseAcks(AttackChannel channel, ByzantineConnection connection)
      throws IOException {
    long built = channel.builtBundles(channel.attacker().incoming());
    connection.send(
        List.of(
            ack(channel.attacker().signAck(built + channel.next(FAR_AHEAD))),
            ack(channel.attacker().signAck(0))));
  }

  private static PeerMessage ack(SignedAck signed) {
    long[] everyOtherBit = new long[PHI_BITS / Long.SIZE];
    Arrays.fill(everyOtherBit, 0x5555_5555_5555_5554L);
    return new PeerMessage.AckMessage(
        signed, PhiList.of(everyOtherBit, PHI_BITS), LastCrossing.NONE);
  }

  private static void sendFalseAnnouncements(AttackChannel channel, ByzantineConnection connection)
      throws IOException {
    connection.send(
        batchOf(i ->
            channel.isLocal()
                ? new PeerMessage.FetchMessage(channel.attacker().incoming(), 1, SIGNERS_MAX)
                : new PeerMessage.AnnounceMessage(
                    channel.attacker().outgoing(), Long.MAX_VALUE - i, Long.MAX_VALUE - i)));
  }

  private static void sendForOtherEpochs(AttackChannel channel, ByzantineConnection connection)
      throws IOException {
    List<PeerMessage> messages = new ArrayList<>();
    for (int i = 0; i < MESSAGES_PER_FRAME; i++) {
      Epoch epoch = new Epoch(i % 2 == 0 ? 1 + i : Long.MAX_VALUE - channel.next(FAR_AHEAD));
      var stream =
          channel.isLocal() ? channel.attacker().incoming() : channel.attacker().outgoing();
      long sequence = channel.builtBundles(stream) + 1 + i;
      messages.add(
          new PeerMessage.BundleMessage(
              channel.forger().bundle(stream, epoch, sequence, SIGNERS_FEW), sequence, sequence));
      messages.add(
          channel.isLocal()
              ? attest(
                  channel,
                  channel
                      .forger()
                      .attestation(
                          channel.attacker().outgoing(),
                          epoch,
                          channel.builtBundles(channel.attacker().outgoing()) + i))
              : ack(
                  channel
                      .attacker()
                      .signAck(epoch, channel.builtBundles(channel.attacker().incoming()) + i)));
    }
    connection.send(messages);
  }

  /**
   * Asks the victim to re-sign past bundles for arbitrary epochs, as a destination node does after
   * its Inbox's trusted validator set is replaced. Also sends unrequested attestations of forged
   * bundles.
   */
  private static void sendFalseRenewals(AttackChannel channel, ByzantineConnection connection)
      throws IOException {
    StreamId asked = channel.attacker().incoming();
    StreamId signed = channel.attacker().outgoing();
    int epochs = channel.next(FAR_AHEAD);
    connection.send(
        batchOf(
            i -> new PeerMessage.RenewMessage(asked, new Epoch(1L + epochs % (1 + i)), 1L + i)));
    connection.send(
        batchOf(
            i -> attest(channel, channel.forger().attestation(signed, 1L + channel.next(WINDOW)))));
  }

  /**
   * Sends status queries for past entries, and unrequested responses that falsely report entries as
   * failed. The victim must not show the false status to users, nor become overloaded.
   */
  private static void sendFalseFacts(AttackChannel channel, ByzantineConnection connection)
      throws IOException {
    StreamId in = channel.attacker().incoming();
    StreamId out = channel.attacker().outgoing();
    connection.send(batchOf(i -> new PeerMessage.AskMessage(in, 1L + i)));
    connection.send(batchOf(i -> new PeerMessage.StatusRequest(in, 1L + i)));
    IntFunction<List<EntryFact>> failure =
        i ->
            List.of(
                new EntryFact(
                    channel.forger().attestation(out, 1L + i).acc(),
                    i,
                    Optional.of(Outcome.FAILED),
                    Bytes.repeat((byte) i, EntryFact.REASON_BYTES_MAX),
                    Optional.empty()));
    connection.send(
        batchOf(i ->
            new PeerMessage.StatusResponse(in, 1L + i, failure.apply(i), /* isComplete= */ true)));
  }

  /**
   * Sends forged contacts for the honest nodes. A victim that accepted them could no longer dial
   * any peer.
   */
  private static void sendForgedContacts(AttackChannel channel, ByzantineConnection connection)
      throws IOException {
    Endpoint unreachable = new Endpoint("127.0.0.1", 1);
    connection.send(
        batchOf(i ->
            new PeerMessage.ContactsMessage(
                channel.peers().stream()
                    .map(peer ->
                        channel.attacker().contact(peer, unreachable, channel.forger().signature()))
                    .toList())));
  }

  private static void sendBadFrames(AttackChannel channel, ByzantineConnection connection)
      throws IOException {
    switch (channel.next(4)) {
      case 0 -> connection.write(ByteBuffer.allocate(Integer.BYTES).putInt(-1).array());
      case 1 ->
          connection.write(ByteBuffer.allocate(Integer.BYTES).putInt(Integer.MAX_VALUE).array());
      case 2 -> connection.write(channel.forger().signature().compact().toArrayUnsafe());
      default -> connection.write(ByteBuffer.allocate(1 << 20).putInt(4 << 20).array());
    }
  }

  /**
   * Stops reading from the connection, and keeps sending: requests for bundles if the victim is on
   * the attacker's chain, and otherwise outdated acks.
   */
  private static void requestWithoutReading(AttackChannel channel, ByzantineConnection connection)
      throws IOException {
    connection.setReading(false);
    long built = channel.builtBundles(channel.attacker().outgoing());
    connection.send(
        batchOf(i ->
            channel.isLocal()
                ? new PeerMessage.FetchMessage(channel.attacker().incoming(), 1 + i, SIGNERS_MAX)
                : ack(channel.attacker().signAck(Math.max(0, built - i)))));
  }
}
