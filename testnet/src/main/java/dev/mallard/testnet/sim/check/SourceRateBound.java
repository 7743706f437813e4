package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.journal.StoreWrite;
import java.util.ArrayDeque;

/**
 * Computes how many attestations ([CERT-1]) and announcements of its highest certified and quacked
 * bundles ([SEND-3]) one source replica may send in a fault-free run. The bounds depend on how long
 * its bundles waited for certificates and quacks.
 */
final class SourceRateBound {
  /**
   * How long a replica waits before it first resends the attestation of a bundle that lacks a
   * certificate. The wait doubles after each resend, up to {@link #RESEND_MILLIS_MAX}.
   */
  private static final long RESEND_MILLIS_MIN = 500;

  private static final long RESEND_MILLIS_MAX = 8_000;

  private final long announceMillis;
  private final long heartbeatMillis;
  private final long connectedBy;
  private final ArrayDeque<Long> builtAt = new ArrayDeque<>();
  private long outstandingSince = -1;
  private long sweeps;
  private long quacked;
  private long quackGrowths;
  private long busySince;
  private long busyBundles;
  private long built;
  private long certified;
  private long resends;

  /**
   * Creates a bound for a replica that has sent nothing yet.
   *
   * @param connectedBy the time by which every node knows of all its connections
   */
  SourceRateBound(C3bParameters c3b, long connectedBy) {
    this.announceMillis = c3b.announceMillis();
    this.heartbeatMillis = c3b.heartbeatMillis();
    this.connectedBy = connectedBy;
  }

  /**
   * Updates the allowed number of announcements after the replica's event loop has run a task.
   * {@code top} is the replica's highest certified bundle, and {@code nowQuacked} the number up to
   * which all bundles have a quack.
   */
  void onStep(long top, long nowQuacked, long now) {
    if (nowQuacked > quacked) {
      quacked = nowQuacked;
      quackGrowths++;
    }
    if (top > quacked && outstandingSince < 0) {
      outstandingSince = now;
    } else if (top == quacked && outstandingSince >= 0) {
      sweeps += (now - outstandingSince) / announceMillis;
      outstandingSince = -1;
    }
  }

  /**
   * Updates the allowed number of attestation resends when a newly built bundle, a certificate or a
   * quack becomes durable. A quack counts as the certification of all bundles up to its number.
   */
  void onDurable(StoreWrite write, long now) {
    switch (write) {
      case StoreWrite.Outbound stored when stored.header().sequence() > built -> {
        if (built <= certified) {
          busySince = now;
          busyBundles = 0;
        }
        built = stored.header().sequence();
        busyBundles++;
        builtAt.add(now);
      }
      case StoreWrite.OutboundCertified created ->
          onCertified(created.certificate().attestation().sequence(), now);
      case StoreWrite.QuackFrontier made -> onCertified(made.quacked(), now);
      default -> {}
    }
  }

  private void onCertified(long sequence, long now) {
    boolean wasBusy = built > certified;
    while (certified < sequence) {
      certified++;
      Long since = builtAt.poll();
      if (since != null) {
        resends += since <= connectedBy ? 1 : 0;
      }
    }
    if (wasBusy && built <= certified) {
      resends += busyBundles * resendsWithin(now - busySince);
    }
  }

  private static long resendsWithin(long millis) {
    long doublings = 63L - Long.numberOfLeadingZeros(1 + millis / RESEND_MILLIS_MIN);
    return doublings + millis / RESEND_MILLIS_MAX;
  }

  /**
   * Returns how many announcements the source replica may send to one destination replica. It may
   * send one at the start, and one per announcement interval while a bundle awaits its quack. It
   * may also respond, at a limited rate, to acks that show that the destination replica is behind.
   *
   * @param laggingAcks the number of such acks from that replica
   */
  long announcementsMax(long laggingAcks, long now) {
    long doublings = 64L - Long.numberOfLeadingZeros(heartbeatMillis / announceMillis);
    long responses = (quackGrowths + 1) * (1 + doublings) + now / heartbeatMillis;
    return 1 + sweeps + Math.min(laggingAcks, responses);
  }

  /**
   * Returns how many attestations the source replica may send to one local peer: one per bundle,
   * plus resends. It resends when a peer connects, and at growing intervals while a bundle lacks a
   * certificate.
   */
  long attestationsMax(long bundles) {
    return bundles + resends;
  }
}
