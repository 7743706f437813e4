package dev.mallard.testnet.sim.trace;

import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.time.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Records the events of a simulator run. It always computes a digest of the events, and keeps the
 * events themselves only if {@code isTraced} is set.
 *
 * <p>Two runs of the same {@link SimPlan} have the same digest on any machine, whether traced or
 * not: events that are recorded only for display are not part of the digest.
 */
public final class Trace {
  /**
   * An event of a run. It is a message if {@code to} is a node number.
   *
   * @param node a node number, {@link #NO_NODE}, or a value returned by {@link #chain}
   * @param until the time at which a message arrives or is found to be lost; equal to {@code at}
   *     for other events
   */
  public record Event(
      long at,
      Kind kind,
      int node,
      int to,
      long sequence,
      String text,
      Fate fate,
      Tampering tampering,
      long until) {
    /** Returns whether this event is a message between two replicas. */
    public boolean isMessage() {
      return to >= 0;
    }

    private Event with(Fate other, long end) {
      return new Event(at, kind, node, to, sequence, text, other, tampering, end);
    }
  }

  /** The outcome of sending a message. */
  public enum Fate {
    /** The message arrives, unless a later event reports {@link #ENDED}. */
    ARRIVES("arrived"),
    /** The network delivers an additional copy of the message. */
    DUPLICATE("duplicated"),
    /** The network loses the message. */
    LOST("lost"),
    /** A partition blocks the message. */
    CUT("cut off by a partition"),
    /** The message is not sent, because the sender has no connection to the receiver. */
    DOWN("not sent: receiver down"),
    /** The receiver went down while the message was in flight. */
    ENDED("lost: receiver went down"),
    /** A Byzantine replica withholds the message. */
    WITHHELD("withheld");

    private final String displayText;

    Fate(String displayText) {
      this.displayText = displayText;
    }

    /** Returns the text that describes this outcome in a trace. */
    public String displayText() {
      return displayText;
    }
  }

  /** The way in which a Byzantine replica tampered with a message. */
  public enum Tampering {
    /** The message follows the protocol. */
    NONE,
    /**
     * The message was altered. If its sequence number changed, the event's text gives the original
     * number.
     */
    CHANGED,
    /** The message is unsolicited: the protocol did not call for it. */
    UNASKED,
    /** The Byzantine replica withheld the message. */
    WITHHELD;

    /** Returns the text that describes this tampering in a trace. */
    public String displayText() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The type of an event. Its numeric code is hashed into the trace's digest. */
  public enum Kind {
    /** A free-text note, or a peer message for which no other constant exists. */
    NOTE(1, "note"),
    /** A bundle sent to the remote chain, as a first transmission or a resend. */
    CROSSING(2, "bundle"),
    /** A bundle sent to a local peer. */
    LOCAL_COPY(3, "local copy"),
    ACK(4, "ack"),
    ATTESTATION(5, "attestation"),
    CERTIFICATE(6, "certificate"),
    ANNOUNCEMENT(7, "announcement"),
    FETCH(8, "fetch"),
    /** The acks that prove a quack, sent to a local peer. */
    SHARED_QUACK(19, "shared quack"),
    /** A bundle is durable at a destination replica. */
    HELD(9, "held"),
    /** Bundles up to a number are quacked at a source replica. */
    QUACKED(10, "quacked"),
    /** A delivery was executed on a chain. */
    DELIVERED(11, "delivered"),
    /** A node's process starts. */
    STARTS(12, "starts"),
    /** A node's process is killed. */
    KILLED(13, "is killed"),
    /** A fault other than a crash begins or ends. */
    FAULT(14, "fault"),
    /**
     * A bundle's certificate is durable at a source replica. The event is not part of the trace's
     * digest.
     */
    CERTIFIED(15, "certified"),
    /**
     * A block is finalized. The event is not part of the trace's digest. Its {@code sequence} is
     * the block number, and its text describes the block's bundles.
     */
    BLOCK(16, "block"),
    /**
     * A chain reorganizes. The event's {@code sequence} field holds the number of replaced blocks.
     */
    REORG(17, "replaced blocks"),
    /** A chain refuses a delivery. */
    REFUSED(18, "refused delivery");

    private final int code;
    private final String displayText;

    Kind(int code, String displayText) {
      this.code = code;
      this.displayText = displayText;
    }

    /** Returns the text that names this kind in a trace. */
    public String displayText() {
      return displayText;
    }

    /** Returns a count with this kind's name in singular or plural, such as "3 acks". */
    public String displayText(int times) {
      String plural = displayText.replaceFirst("y$", "ie").replaceFirst("h$", "he") + "s";
      return times + " " + (times == 1 ? displayText : plural);
    }

    /** Returns the name of this kind in JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The node number of an event that belongs to no node or chain. */
  public static final int NO_NODE = -1;

  /** A tampered message that a Byzantine replica is about to send. */
  private record Tampered(PeerMessage message, Tampering how, String text) {}

  private static final long PRIME = 0x9E3779B97F4A7C15L;

  private final Timeline time;
  private final SimPlan plan;
  private final boolean isTraced;
  private final List<Event> events = new ArrayList<>();
  private @Nullable Tampered pendingTampering;
  private long digest = 1;
  private long count;

  public Trace(Timeline time, SimPlan plan, boolean isTraced) {
    this.time = time;
    this.plan = plan;
    this.isTraced = isTraced;
  }

  /**
   * Returns the negative pseudo node number that stands for the chain with index {@code side} in
   * events.
   */
  public static int chain(int side) {
    return -2 - side;
  }

  /** Records a free-text note and adds it to the digest. */
  public void log(int node, String text) {
    log(Kind.NOTE, node, 0, text);
  }

  /** Records an event with a text, and adds both to the digest. */
  public void log(Kind kind, int node, long sequence, String text) {
    digest(kind, node, NO_NODE, sequence);
    digest = (digest ^ text.hashCode()) * PRIME;
    logForDisplay(kind, node, sequence, text);
  }

  /**
   * Records an event without a text and adds it to the digest. This is the cheap variant for
   * frequent events.
   */
  public void logWithoutText(Kind kind, int node, long sequence) {
    digest(kind, node, NO_NODE, sequence);
    logForDisplay(kind, node, sequence, "");
  }

  /**
   * Records an event for display if this trace keeps events. The event is not added to the digest.
   */
  public void logForDisplay(Kind kind, int node, long sequence, String text) {
    if (isTraced) {
      long now = time.now();
      events.add(
          new Event(now, kind, node, NO_NODE, sequence, text, Fate.ARRIVES, Tampering.NONE, now));
    }
  }

  public SimPlan plan() {
    return plan;
  }

  /**
   * Returns whether events are kept, which is necessary for {@link #logForDisplay} to have an
   * effect.
   */
  public boolean isTraced() {
    return isTraced;
  }

  // --- messages ---

  /** Records that a message is sent. A call of {@link #onFate} then records its outcome. */
  public void onSend(int from, int to, PeerMessage message) {
    digest(kindOf(from, to, message), from, to, sequenceOf(message));
    if (pendingTampering != null && pendingTampering.message().equals(message)) {
      add(from, to, message, pendingTampering.text(), Fate.ARRIVES, pendingTampering.how());
    } else if (isTraced) {
      add(from, to, message, "", Fate.ARRIVES, Tampering.NONE);
    }
    pendingTampering = null;
  }

  /**
   * Records a message's outcome. It must be called directly after {@code onSend}, except for {@code
   * Fate.ENDED}, which is reported at the time of arrival.
   */
  public void onFate(int from, int to, PeerMessage message, Fate fate, long until) {
    if (!isTraced || events.isEmpty()) {
      return;
    }
    Event last = events.getLast();
    if (fate == Fate.ENDED) {
      add(from, to, message, "", fate, Tampering.NONE);
    } else if (fate == Fate.DUPLICATE) {
      events.add(last.with(fate, until));
    } else {
      events.set(events.size() - 1, last.with(fate, until));
    }
  }

  /**
   * Records that a Byzantine replica is about to send {@code actual} instead of {@code intended}. A
   * null {@code actual} means that the message is withheld.
   */
  public void onTampered(int from, int to, PeerMessage intended, @Nullable PeerMessage actual) {
    if (!isTraced || intended.equals(actual)) {
      return;
    }
    if (actual == null) {
      add(from, to, intended, "", Fate.WITHHELD, Tampering.WITHHELD);
      return;
    }
    String text =
        sequenceOf(intended) == sequenceOf(actual) ? "" : "instead of " + sequenceOf(intended);
    pendingTampering = new Tampered(actual, Tampering.CHANGED, text);
  }

  /** Records that a Byzantine replica is about to send an unsolicited message. */
  public void onUnsolicited(PeerMessage message) {
    if (isTraced) {
      pendingTampering = new Tampered(message, Tampering.UNASKED, "");
    }
  }

  private void add(int from, int to, PeerMessage message, String text, Fate fate, Tampering how) {
    long now = time.now();
    Kind kind = kindOf(from, to, message);
    events.add(new Event(now, kind, from, to, sequenceOf(message), text, fate, how, now));
  }

  // --- digest ---

  private void digest(Kind kind, int node, int to, long sequence) {
    count++;
    long event = (time.now() << 20) ^ ((long) kind.code << 16) ^ ((long) node << 8) ^ to;
    digest = (digest ^ event ^ (sequence << 40)) * PRIME;
    digest ^= digest >>> 29;
  }

  /** Returns the event kind of a message between two nodes. */
  public Kind kindOf(int from, int to, PeerMessage message) {
    return switch (message) {
      case PeerMessage.BundleMessage m ->
          plan.sideOf(from) == plan.sideOf(to) ? Kind.LOCAL_COPY : Kind.CROSSING;
      case PeerMessage.AckMessage m -> Kind.ACK;
      case PeerMessage.AttestationMessage m -> Kind.ATTESTATION;
      case PeerMessage.ConflictMessage m -> Kind.ATTESTATION;
      case PeerMessage.CertificateMessage m -> Kind.CERTIFICATE;
      case PeerMessage.AnnounceMessage m -> Kind.ANNOUNCEMENT;
      case PeerMessage.QuackMessage m -> Kind.SHARED_QUACK;
      case PeerMessage.FetchMessage m -> Kind.FETCH;
      case PeerMessage.RenewMessage m -> Kind.FETCH;
      case PeerMessage.AskMessage _, PeerMessage.StatusRequest _, PeerMessage.StatusResponse _ ->
          Kind.NOTE;

      case PeerMessage.Hello m -> Kind.NOTE;
      case PeerMessage.ForeignHello m -> Kind.NOTE;
      case PeerMessage.ContactsMessage m -> Kind.NOTE;
      case PeerMessage.VersionOffer m -> Kind.NOTE;
      case PeerMessage.ConnectorMessage m -> Kind.NOTE;
      case PeerMessage.Ping m -> Kind.NOTE;
    };
  }

  private static long sequenceOf(PeerMessage message) {
    return switch (message) {
      case PeerMessage.BundleMessage m -> m.bundle().header().sequence();
      case PeerMessage.AckMessage m -> m.ack().cumulative();
      case PeerMessage.AttestationMessage m -> m.signed().attestation().sequence();
      case PeerMessage.ConflictMessage m -> m.statements().getFirst().attestation().sequence();
      case PeerMessage.CertificateMessage m -> m.certificate().attestation().sequence();
      case PeerMessage.AnnounceMessage m -> m.top();
      case PeerMessage.QuackMessage m -> m.proof().quacked();
      case PeerMessage.FetchMessage m -> m.from();
      case PeerMessage.RenewMessage m -> m.sequence();
      default -> 0;
    };
  }

  /** Returns the digest of the events so far, which is equal for equal runs. */
  public long digest() {
    return digest;
  }

  /** Returns the number of events in the digest. */
  public long count() {
    return count;
  }

  /** Returns all events in order, or an empty list if this trace keeps only the digest. */
  public List<Event> events() {
    return List.copyOf(events);
  }
}
