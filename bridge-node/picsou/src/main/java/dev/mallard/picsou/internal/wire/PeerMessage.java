package dev.mallard.picsou.internal.wire;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.PeerChannel;
import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.QuackCertificate;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.wire.identity.Introduction;
import dev.mallard.picsou.internal.wire.identity.SignedContact;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A message between two bridge nodes. A decoded message is well-formed, but its contents have not
 * been verified.
 */
public sealed interface PeerMessage {
  /** Returns the stream that the message concerns, if any. */
  default Optional<StreamId> subject() {
    return Optional.empty();
  }

  /** A message that names the stream which it concerns in a {@code stream} field of its own. */
  sealed interface StreamMessage extends PeerMessage {
    StreamId stream();

    @Override
    default Optional<StreamId> subject() {
      return Optional.of(stream());
    }
  }

  /**
   * The handshake message, which each side of a connection sends first.
   *
   * @param signature the sender's bridge key's signature over the {@code IntroductionDigest}
   */
  record Hello(Introduction introduction, Signature signature) implements PeerMessage {}

  /** A Hello in the layout of an unknown wire version. Only its version number can be decoded. */
  record ForeignHello(int protocol) implements PeerMessage {}

  /**
   * Announces the wire versions that the sender supports. It directly follows the Hello ([WIRE-1]).
   *
   * @param release the sender's software version
   */
  record VersionOffer(int lowest, int highest, String release) implements PeerMessage {
    public VersionOffer {
      if (!isValid(lowest, highest, release)) {
        throw new IllegalArgumentException("invalid version offer: " + lowest + " to " + highest);
      }
    }

    /** Returns this node's supported wire versions and software version. */
    public static VersionOffer own() {
      return new VersionOffer(WireFormat.VERSION, WireFormat.VERSION, Release.version());
    }

    static boolean isValid(int lowest, int highest, String release) {
      return lowest >= 1
          && lowest <= highest
          && highest <= 0xff
          && Release.VERSION.matcher(release).matches();
    }

    public boolean includes(int version) {
      return lowest <= version && version <= highest;
    }
  }

  /**
   * Carries a source replica's signed attestation to other source replicas ([CERT-1]), or to a
   * destination replica that requested it.
   */
  record AttestationMessage(SignedAttestation signed) implements PeerMessage {
    @Override
    public Optional<StreamId> subject() {
      return Optional.of(signed.attestation().stream());
    }
  }

  /**
   * Passes suspicious attestations of the validator {@code signer} from one source replica to
   * another, so that equivocation is detected ([CERT-5]).
   *
   * @param statements either one attestation that does not match the bundle which the relaying
   *     replica built, or two attestations of the same stream that contradict each other
   */
  record ConflictMessage(BridgeAddress signer, List<SignedAttestation> statements)
      implements PeerMessage {
    public ConflictMessage {
      statements = List.copyOf(statements);
      if (!isValid(statements)) {
        throw new IllegalArgumentException("expected one or two attestations of one stream");
      }
    }

    static boolean isValid(List<SignedAttestation> statements) {
      return (statements.size() == 1 || statements.size() == 2)
          && statements.getFirst().attestation().stream()
              .equals(statements.getLast().attestation().stream());
    }

    @Override
    public Optional<StreamId> subject() {
      return Optional.of(statements.getFirst().attestation().stream());
    }
  }

  /**
   * Carries a certificate between the source's replicas: from a collector ([CERT-4]), or in
   * response to a peer that is still attesting to the bundle.
   */
  record CertificateMessage(Certificate certificate) implements PeerMessage {
    @Override
    public Optional<StreamId> subject() {
      return Optional.of(certificate.attestation().stream());
    }
  }

  /**
   * Carries a bundle from the source to the destination ([SEND-1]), from one destination replica to
   * the others ([RECV-2]), or in response to a fetch ([GC-2]) or a checkpoint request ([CATCH-2]).
   *
   * @param top the highest bundle that the sender knows to be certified; 0 if the sender is a
   *     destination replica
   * @param quacked the highest bundle that the sender knows to be quacked ([SEND-3]); 0 if the
   *     sender is a destination replica
   */
  record BundleMessage(OfferedBundle bundle, long top, long quacked) implements PeerMessage {
    @Override
    public Optional<StreamId> subject() {
      return Optional.of(bundle.header().stream());
    }
  }

  /**
   * Announces a source replica's highest certified and highest quacked bundle, when no bundle
   * message carries them ([SEND-3]).
   */
  record AnnounceMessage(StreamId stream, long top, long quacked) implements StreamMessage {}

  /**
   * Carries an ack from the destination to the source ([ACK-1]).
   *
   * @param crossing normally the last bundle received directly from the source, and the replica
   *     that sent it; see {@link LastCrossing}. The ack's signature does not cover it. It lets the
   *     source detect slow connections between particular replicas ([LOSS-1])
   */
  record AckMessage(SignedAck ack, PhiList phi, LastCrossing crossing) implements PeerMessage {
    @Override
    public Optional<StreamId> subject() {
      return Optional.of(ack.stream());
    }
  }

  /**
   * Carries a quack from one source replica to another. It contains the acks that form the quack,
   * which are all from the same epoch ([QUACK-3]).
   */
  record QuackMessage(Epoch epoch, QuackCertificate proof) implements PeerMessage {
    public QuackMessage {
      for (Map.Entry<ReplicaId, SignedAck> signed : proof.acks().entrySet()) {
        SignedAck ack = signed.getValue();
        if (!ack.epoch().equals(epoch)
            || !ack.stream().equals(proof.stream())
            || !signed.getKey().rsm().equals(proof.stream().destination())) {
          throw new IllegalArgumentException(ack + " belongs to another stream or epoch");
        }
      }
    }

    @Override
    public Optional<StreamId> subject() {
      return Optional.of(proof.stream());
    }
  }

  /**
   * A destination replica's request to another replica of its chain for {@code count} missing
   * bundles, starting at number {@code from} ([GC-2]).
   */
  record FetchMessage(StreamId stream, long from, int count) implements StreamMessage {}

  /**
   * Asks a source replica to re-sign a bundle in an epoch whose validator set the destination's
   * Inbox trusts ([EPOCH-8]). The response is an {@link AttestationMessage}.
   */
  record RenewMessage(StreamId stream, Epoch epoch, long sequence) implements StreamMessage {}

  /**
   * Asks a node of the remote chain for bundle k as a checkpoint. The {@code index} is {@link
   * #CHECKPOINT_BASE} + k, and the response is a {@link BundleMessage} ([CATCH-2]).
   *
   * <p>Until it has read its peer's {@link VersionOffer}, a node of release 0.5.0 also sends this
   * message with an entry's index, in place of a {@link StatusRequest}. The receiver ignores that.
   */
  record AskMessage(StreamId stream, long index) implements StreamMessage {
    /** The offset of a checkpoint request's index. Entry indexes never exceed this value. */
    public static final long CHECKPOINT_BASE = 1L << 62;
  }

  /** Asks a node of either chain what its chain has finalized about an entry. */
  record StatusRequest(StreamId stream, long index) implements StreamMessage {}

  /**
   * Responds to a {@link StatusRequest}.
   *
   * @param facts the entry's finalized events, possibly none. A destination node reports its
   *     execution; a source node reports its sending, followed by the arrival of its receipt. For a
   *     node of the same chain, a receipt includes its outcome
   * @param unhandledEntry the reverse stream's entry with a response that the message's sender has
   *     failed to handle, or 0. The destination's nodes get it only for a failed or expired message
   * @param refund the state of a transfer's refund, which includes that of a claim
   * @param isComplete whether the responding node knows that its chain has finalized nothing else
   *     about the entry
   */
  record StatusResponse(
      StreamId stream,
      long index,
      List<EntryFact> facts,
      long unhandledEntry,
      EntryFact.Refund refund,
      boolean isComplete)
      implements StreamMessage {
    /** The maximum number of events in one response: an entry's sending, and its receipt. */
    public static final int FACTS_MAX = 2;

    public StatusResponse {
      facts = List.copyOf(facts);
    }

    /** Creates a response that reports neither a refund nor an unhandled entry. */
    public StatusResponse(StreamId stream, long index, List<EntryFact> facts, boolean isComplete) {
      this(stream, index, facts, 0, EntryFact.Refund.NONE, isComplete);
    }

    /** Returns whether both responses report the same events, complete or not. */
    public boolean agreesWith(StatusResponse other) {
      return facts.equals(other.facts) && agreesOnRefund(other);
    }

    /** Returns whether both responses agree on the refund and the unhandled entry. */
    public boolean agreesOnRefund(StatusResponse other) {
      return unhandledEntry == other.unhandledEntry && refund == other.refund;
    }
  }

  /** Gossips the signed node addresses of the validators that the sender knows ([EPOCH-6]). */
  record ContactsMessage(List<SignedContact> contacts) implements PeerMessage {
    /**
     * The maximum number of contacts in one message. A node that knows more sends several messages.
     */
    public static final int CONTACTS_MAX = 1024;

    public ContactsMessage {
      contacts = List.copyOf(contacts);
    }
  }

  /** Carries data between the chain connectors of two local peers; see {@link PeerChannel}. */
  record ConnectorMessage(Bytes content) implements PeerMessage {
    public ConnectorMessage {
      if (content.size() > PeerChannel.MESSAGE_BYTES_MAX) {
        throw new IllegalArgumentException("a connector message of " + content.size() + " bytes");
      }
    }

    /** Returns a description that omits the content, which may be confidential. */
    @Override
    public String toString() {
      return "ConnectorMessage[" + content.size() + " bytes]";
    }
  }

  /** A keep-alive message for an idle connection. */
  record Ping() implements PeerMessage {}
}
