package dev.mallard.wire;

import dev.mallard.c3b.ack.LastCrossing;
import dev.mallard.c3b.ack.PhiList;
import dev.mallard.c3b.ack.SignedAck;
import dev.mallard.c3b.stream.Certificate;
import dev.mallard.c3b.stream.OfferedBundle;
import dev.mallard.c3b.stream.Signature;
import dev.mallard.certify.Introduction;
import dev.mallard.certify.QuackCertificate;
import dev.mallard.certify.SignedAttestation;
import dev.mallard.certify.SignedContact;
import dev.mallard.chain.EntryFact;
import dev.mallard.chain.PeerChannel;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.tuweni.bytes.Bytes;

/** What one bridge node says to another. Decoded means well-formed, not believed. */
public sealed interface PeerMessage {
  /** The stream that it is about; empty if it is about none. */
  default Optional<StreamId> subject() {
    return Optional.empty();
  }

  /** The lowest version of the format in which it may be sent ([WIRE-1]). */
  default int wireVersion() {
    return WireFormat.VERSION_MIN;
  }

  /** A message that names its stream directly. */
  sealed interface StreamMessage extends PeerMessage {
    /** The stream that it is about. */
    StreamId stream();

    @Override
    default Optional<StreamId> subject() {
      return Optional.of(stream());
    }
  }

  /**
   * The first message in both directions of a connection.
   *
   * @param signature of {@code IntroductionDigest}, by the speaker's bridge key
   */
  record Hello(Introduction said, Signature signature) implements PeerMessage {}

  /** A Hello of another version of this format: more than the version can't be read. */
  record ForeignHello(int protocol) implements PeerMessage {}

  /**
   * The message after the Hello: the versions of the format that the sender speaks ([WIRE-1]).
   *
   * @param release the version of the sender's program
   */
  record VersionOffer(int lowest, int highest, String release) implements PeerMessage {
    public VersionOffer {
      if (!isValid(lowest, highest, release)) {
        throw new IllegalArgumentException("not a valid offer: " + lowest + " to " + highest);
      }
    }

    /** This program's offer. */
    public static VersionOffer own() {
      return new VersionOffer(WireFormat.VERSION_MIN, WireFormat.VERSION_MAX, Release.version());
    }

    static boolean isValid(int lowest, int highest, String release) {
      return lowest >= 1
          && lowest <= highest
          && highest <= 0xff
          && Release.VERSION.matcher(release).matches();
    }

    /** The highest version in both offers, if there is one. */
    public OptionalInt highestInCommon(VersionOffer other) {
      int common = Math.min(highest, other.highest);
      return common >= Math.max(lowest, other.lowest)
          ? OptionalInt.of(common)
          : OptionalInt.empty();
    }
  }

  /** To local peers of the source ([CERT-1]), or to who asked for it at the destination. */
  record AttestationMessage(SignedAttestation signed) implements PeerMessage {
    @Override
    public Optional<StreamId> subject() {
      return Optional.of(signed.attestation().stream());
    }
  }

  /**
   * Between local peers of the source: another validator's statements ([CERT-5]).
   *
   * @param statements one that differs from the speaker's bundle, or two that contradict each
   *     other; of one stream
   */
  record ConflictMessage(BridgeAddress signer, List<SignedAttestation> statements)
      implements PeerMessage {
    public ConflictMessage {
      statements = List.copyOf(statements);
      if (!isValid(statements)) {
        throw new IllegalArgumentException("not one or two statements of one stream");
      }
    }

    static boolean isValid(List<SignedAttestation> statements) {
      return (statements.size() == 1 || statements.size() == 2)
          && statements.getFirst().attestation().stream()
              .equals(statements.getLast().attestation().stream());
    }

    @Override
    public int wireVersion() {
      return WireFormat.VERSION_LINEAR;
    }

    @Override
    public Optional<StreamId> subject() {
      return Optional.of(statements.getFirst().attestation().stream());
    }
  }

  /** To a local peer of the source: from a collector ([CERT-4]), or because it still attests. */
  record CertificateMessage(Certificate certificate) implements PeerMessage {
    @Override
    public Optional<StreamId> subject() {
      return Optional.of(certificate.attestation().stream());
    }
  }

  /**
   * A bundle: across ([SEND-1]), as a local broadcast ([RECV-2]), or answering a fetch ([GC-2]).
   *
   * @param top the highest bundle the speaker knows to be certified, 0 from the destination's side
   * @param quacked the highest it knows to be quacked ([SEND-3])
   */
  record BundleMessage(OfferedBundle bundle, long top, long quacked) implements PeerMessage {
    @Override
    public Optional<StreamId> subject() {
      return Optional.of(bundle.header().stream());
    }
  }

  /** How far a source replica is, when no bundle carries it ([SEND-3]). */
  record AnnounceMessage(StreamId stream, long top, long quacked) implements StreamMessage {}

  /**
   * From the destination to the source ([ACK-1]).
   *
   * @param crossing how quick pairs are, unsigned ([LOSS-1])
   */
  record AckMessage(SignedAck ack, PhiList phi, LastCrossing crossing) implements PeerMessage {
    @Override
    public Optional<StreamId> subject() {
      return Optional.of(ack.stream());
    }
  }

  /** Between local peers of the source: acks of one epoch that prove a quack ([QUACK-3]). */
  record QuackMessage(Epoch epoch, QuackCertificate proof) implements PeerMessage {
    public QuackMessage {
      for (Map.Entry<ReplicaId, SignedAck> signed : proof.acks().entrySet()) {
        SignedAck ack = signed.getValue();
        if (!ack.epoch().equals(epoch)
            || !ack.stream().equals(proof.stream())
            || !signed.getKey().rsm().equals(proof.stream().destination())) {
          throw new IllegalArgumentException(ack + " is of another stream or epoch");
        }
      }
    }

    @Override
    public int wireVersion() {
      return WireFormat.VERSION_LINEAR;
    }

    @Override
    public Optional<StreamId> subject() {
      return Optional.of(proof.stream());
    }
  }

  /** Between local peers of the destination: what the speaker misses ([GC-2]). */
  record FetchMessage(StreamId stream, long from, int count) implements StreamMessage {}

  /**
   * From the destination to the source: sign a bundle once more, in an epoch whose validators the
   * Inbox believes ([EPOCH-8]). An {@link AttestationMessage} answers.
   */
  record RenewMessage(StreamId stream, Epoch epoch, long sequence) implements StreamMessage {}

  /**
   * To the other RSM, because somebody wants to know: what its chain says of an entry. A {@link
   * FactMessage} answers once that is final. Index 2^62 + k requests bundle k as a checkpoint, and
   * a {@link BundleMessage} answers ([CATCH-2]).
   */
  record AskMessage(StreamId stream, long index) implements StreamMessage {
    /** No entry has an index above this. */
    public static final long CHECKPOINT_BASE = 1L << 62;

    @Override
    public int wireVersion() {
      return index > CHECKPOINT_BASE ? WireFormat.VERSION_CHECKPOINTS : WireFormat.VERSION_MIN;
    }
  }

  /**
   * What the speaker's chain says of an entry.
   *
   * @param facts of the destination what became of it; of the source that it was sent, and then
   *     that its receipt has come
   */
  record FactMessage(StreamId stream, long index, List<EntryFact> facts) implements StreamMessage {
    /** See {@link #facts}. */
    public static final int FACTS_MAX = 2;

    public FactMessage {
      facts = List.copyOf(facts);
    }
  }

  /** Where validators are reached, so far as the speaker knows ([EPOCH-6]). */
  record ContactsMessage(List<SignedContact> contacts) implements PeerMessage {
    /** Who knows more says several. */
    public static final int CONTACTS_MAX = 1024;

    public ContactsMessage {
      contacts = List.copyOf(contacts);
    }
  }

  /** Between local peers: from one's connector to the other's, see {@link PeerChannel}. */
  record ConnectorMessage(Bytes content) implements PeerMessage {
    public ConnectorMessage {
      if (content.size() > PeerChannel.MESSAGE_BYTES_MAX) {
        throw new IllegalArgumentException("a connector message of " + content.size() + " bytes");
      }
    }

    @Override
    public int wireVersion() {
      return WireFormat.VERSION_CONNECTORS;
    }

    /** Without the content, which may be confidential. */
    @Override
    public String toString() {
      return "ConnectorMessage[" + content.size() + " bytes]";
    }
  }

  /** Keeps an idle connection known to be alive. */
  record Ping() implements PeerMessage {}
}
