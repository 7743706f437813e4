package dev.mallard.picsou.internal.replica.stream;

import dev.mallard.picsou.internal.net.PeerNames;
import java.util.Locale;

/**
 * The reason why a stream or a message waits. The parts that only operators may see are kept apart
 * from the others.
 *
 * @param bundle the bundle at which the stream waits; 0 if the wait concerns no bundle
 * @param replicas the replicas that must act
 * @param detail the description, or its continuation if there is a bundle
 * @param error this node's last error, which may reveal an RPC URL or its account's balance
 */
public record Wait(Kind kind, long bundle, PeerNames replicas, String detail, String error) {
  public static final Wait NONE = of(Kind.NONE, "");

  /** The awaited step, as the OpenAPI schema {@code Wait} defines it. */
  public enum Kind {
    NONE,
    FINALITY,
    ATTESTATIONS,
    ACKS,
    BUNDLE,
    SUBMISSION,
    EXECUTION,
    RECEIPT,
    RELEASE,
    REMOTE_STATUS,
    NODE,
    CLAIM;

    /** Returns the name in JSON. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Returns a wait that concerns no bundle. */
  public static Wait of(Kind kind, String description) {
    return new Wait(kind, 0, PeerNames.NONE, description, "");
  }

  /** Returns a copy with this node's last error. */
  public Wait withError(String lastError) {
    return new Wait(kind, bundle, replicas, detail, lastError);
  }

  /** Returns a copy for the public, without network addresses and this node's error. */
  public Wait redacted() {
    return new Wait(kind, bundle, replicas.withoutAddresses(), detail, "");
  }

  /** Returns the wait as a sentence; empty for {@link #NONE}. */
  public String text() {
    String step =
        switch (kind) {
          case ATTESTATIONS -> " is waiting for attestations from " + replicas;
          case ACKS -> " is waiting for acks from " + replicas;
          case SUBMISSION -> " is waiting for " + replicas + " to submit it";
          case BUNDLE -> " was announced and has not arrived";
          default -> "";
        };
    return (bundle == 0 ? "" : "bundle " + bundle + step)
        + detail
        + (error.isEmpty() ? "" : "; here: " + error);
  }
}
