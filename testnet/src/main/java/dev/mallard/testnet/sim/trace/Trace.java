package dev.mallard.testnet.sim.trace;

import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.time.Timeline;
import dev.mallard.wire.PeerMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What happened in a run: a digest always, and on demand every event, for people.
 *
 * <p>Two runs of one plan have the same digest, on any machine, traced or not: what is only shown
 * is no part of it.
 */
public final class Trace {
  /**
   * Something that happened; a message if {@code to} is a node.
   *
   * @param node a replica, {@link #NOBODY}, or {@link #chain}
   * @param until when a message arrives or is found lost; otherwise {@code at}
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
    /** Whether it is a message between two replicas. */
    public boolean isMessage() {
      return to >= 0;
    }

    private Event with(Fate other, long end) {
      return new Event(at, kind, node, to, sequence, text, other, tampering, end);
    }
  }

  /** What becomes of a message. */
  public enum Fate {
    /** It arrives, unless {@link #ENDED} is told later. */
    ARRIVES("arrived"),
    /** It arrives once more. */
    DUPLICATE("duplicated"),
    /** The network loses it. */
    LOST("lost"),
    /** A partition is in its way. */
    CUT("cut off by a partition"),
    /** The receiver is down, and the sender sees it. */
    DOWN("not sent: receiver down"),
    /** The receiver went down while it was in flight. */
    ENDED("lost: receiver went down"),
    /** A Byzantine replica does not send it. */
    WITHHELD("withheld");

    private final String words;

    Fate(String words) {
      this.words = words;
    }

    /** For people. */
    public String words() {
      return words;
    }
  }

  /** What a Byzantine replica did with a message. */
  public enum Tampering {
    /** Nothing: it is what the protocol says. */
    NONE,
    /** Sends something else; the text says what was meant, empty if its number is the same. */
    CHANGED,
    /** Sends it unasked. */
    UNASKED,
    /** Keeps it to itself. */
    WITHHELD;

    /** For people. */
    public String words() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** What kind of thing happened; its code is part of the digest. */
  public enum Kind {
    /** Something that is only told. */
    NOTE(1, "note"),
    /** A bundle sent across by its scheduled sender or in a resend round. */
    CROSSING(2, "bundle"),
    /** A bundle sent to a local peer. */
    LOCAL_COPY(3, "local copy"),
    ACK(4, "ack"),
    ATTESTATION(5, "attestation"),
    CERTIFICATE(6, "certificate"),
    ANNOUNCEMENT(7, "announcement"),
    FETCH(8, "fetch"),
    /** The acks behind a quack, sent to a local peer. */
    SHARED_QUACK(19, "shared quack"),
    /** A bundle is durable at a destination replica. */
    HELD(9, "held"),
    /** Bundles up to a number are quacked at a source replica. */
    QUACKED(10, "quacked"),
    /** A delivery was executed on a chain. */
    DELIVERED(11, "delivered"),
    /** A process starts. */
    STARTS(12, "starts"),
    /** A process is killed. */
    KILLED(13, "is killed"),
    /** Another fault begins or ends. */
    FAULT(14, "fault"),
    /** A bundle's certificate is durable at a source replica; only shown. */
    CERTIFIED(15, "certified"),
    /** A block became final; the number is the block's, the text its bundles; only shown. */
    BLOCK(16, "block"),
    /** A chain replaces blocks; the number says how many. */
    REORG(17, "replaced blocks"),
    /** A chain refuses a delivery. */
    REFUSED(18, "refused delivery");

    private final int code;
    private final String words;

    Kind(int code, String words) {
      this.code = code;
      this.words = words;
    }

    /** For people. */
    public String words() {
      return words;
    }

    /** So many of them, for people. */
    public String words(int times) {
      String plural = words.replaceFirst("y$", "ie").replaceFirst("h$", "he") + "s";
      return times + " " + (times == 1 ? words : plural);
    }

    /** As JSON names it. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** No node: the event is the world's. */
  public static final int NOBODY = -1;

  /** What a Byzantine replica is about to send. */
  private record Tampered(PeerMessage message, Tampering how, String text) {}

  private static final long PRIME = 0x9E3779B97F4A7C15L;

  private final Timeline time;
  private final SimPlan plan;
  private final boolean isTraced;
  private final List<Event> events = new ArrayList<>();
  private @Nullable Tampered expected;
  private long digest = 1;
  private long count;

  public Trace(Timeline time, SimPlan plan, boolean isTraced) {
    this.time = time;
    this.plan = plan;
    this.isTraced = isTraced;
  }

  /** In the place of a node: a side's chain. */
  public static int chain(int side) {
    return -2 - side;
  }

  /** An event that is rare and needs words. */
  public void tell(int node, String text) {
    tell(Kind.NOTE, node, 0, text);
  }

  /** An event of a kind. */
  public void tell(Kind kind, int node, long sequence, String text) {
    digest(kind, node, NOBODY, sequence);
    digest = (digest ^ text.hashCode()) * PRIME;
    show(kind, node, sequence, text);
  }

  /** An event that is frequent; its words follow from its kind. */
  public void mark(Kind kind, int node, long sequence) {
    digest(kind, node, NOBODY, sequence);
    show(kind, node, sequence, "");
  }

  /** Something that follows from other events: only for people. */
  public void show(Kind kind, int node, long sequence, String text) {
    if (isTraced) {
      long now = time.now();
      events.add(
          new Event(now, kind, node, NOBODY, sequence, text, Fate.ARRIVES, Tampering.NONE, now));
    }
  }

  /** What was decided beforehand. */
  public SimPlan plan() {
    return plan;
  }

  /** Whether {@link #show} does anything. */
  public boolean isTraced() {
    return isTraced;
  }

  // --- messages ---

  /** A message goes out; {@link #onFate} says what becomes of it. */
  public void onSend(int from, int to, PeerMessage message) {
    digest(kindOf(from, to, message), from, to, sequenceOf(message));
    if (expected != null && expected.message().equals(message)) {
      add(from, to, message, expected.text(), Fate.ARRIVES, expected.how());
    } else if (isTraced) {
      add(from, to, message, "", Fate.ARRIVES, Tampering.NONE);
    }
    expected = null;
  }

  /** What becomes of a message: told right after it was sent, or when it does not arrive. */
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
   * What a Byzantine replica is about to say in place of what the protocol has it say; null for
   * nothing.
   */
  public void onSaid(int from, int to, PeerMessage meant, @Nullable PeerMessage said) {
    if (!isTraced || meant.equals(said)) {
      return;
    }
    if (said == null) {
      add(from, to, meant, "", Fate.WITHHELD, Tampering.WITHHELD);
      return;
    }
    String text = sequenceOf(meant) == sequenceOf(said) ? "" : "instead of " + sequenceOf(meant);
    expected = new Tampered(said, Tampering.CHANGED, text);
  }

  /** A Byzantine replica is about to say something that nothing asks for. */
  public void onMischief(PeerMessage said) {
    if (isTraced) {
      expected = new Tampered(said, Tampering.UNASKED, "");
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

  /** What a message from one node to another is. */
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
      case PeerMessage.AskMessage m -> Kind.NOTE;
      case PeerMessage.FactMessage m -> Kind.NOTE;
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

  /** Equal for equal runs. */
  public long digest() {
    return digest;
  }

  /** Events so far. */
  public long count() {
    return count;
  }

  /** All events, in order; empty if the run is not traced. */
  public List<Event> events() {
    return List.copyOf(events);
  }
}
