package dev.mallard.testnet.sim.plan;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * A way in which a Byzantine replica deviates from the protocol (see
 * docs/internals/ARCHITECTURE.md). A replica may combine several, alone or in collusion with other
 * replicas.
 */
public enum Misbehaviour {
  /** Acknowledges bundles that it does not hold. */
  ACKS_HIGH,
  /** Acknowledges no bundle and reports all bundles as missing. */
  ACKS_LOW,
  /** Sends a different random ack to each source replica. */
  ACKS_RANDOM,
  /** Sends acks with the correct cumulative number but a random phi-list. */
  PHI_LIES,
  /** Sends no acks and shares no quacks. */
  NO_ACKS,
  /** Does not broadcast received bundles to its local peers. */
  NO_BROADCAST,
  /** Sends each received bundle, certificate and quack to only about a third of its local peers. */
  SINGLE_BROADCAST,
  /** Sends corrupted copies of bundles to local and remote peers. */
  FORGED_BUNDLES,
  /** Replays received messages to random peers, in random order. */
  REPLAYS,
  /** Delays some outgoing messages and sends them in random order. */
  REORDERS,
  /** Alters the number, stream, epoch or content of outgoing messages. */
  MUTATES,
  /** Never sends a bundle to the remote chain, even when it is scheduled to. */
  SILENT_SENDER,
  /** Sends no attestations, and does not gather those of its peers into certificates for them. */
  NO_ATTESTATIONS,
  /** Signs two different accumulators for the same bundle. */
  EQUIVOCATES,
  /** Announces bundles and quacks that do not exist. */
  FALSE_ANNOUNCEMENTS,
  /** Alternates between periods of complete silence and periods of activity. */
  SLEEPS,
  /** Closes connections to random peers, each for a random time. */
  HANGS_UP,
  /** Floods peers with repeated messages, announcements and attestations of bundles far ahead. */
  FLOODS,
  /** Floods local peers with fetch requests. */
  FETCH_FLOOD,
  /** Never submits a delivery, even in its turn. */
  SILENT_SUBMITTER,
  /**
   * Submits each delivery first with a bundle number that its certificate does not cover. If that
   * produces no transaction, submits the correct delivery twice.
   */
  RUDE_SUBMITTER,
  /**
   * Sends forged bundles that only the Byzantine replicas have signed, and shares genuine
   * certificates with one signature removed.
   */
  SHORT_CERTIFICATES,
  /**
   * Sends and submits forged bundles certified by another epoch's validators, and impersonates
   * validators that have left the set.
   */
  OTHER_EPOCH,
  /**
   * Sends a remote peer false acks and announcements about the streams between that peer's chain
   * and a third chain. Generated only for runs with more than two chains.
   */
  MEDDLES;

  /**
   * The misbehaviours of a replica that stays connected but withholds its bundles, acks,
   * attestations and deliveries. Its peers cannot detect this from the connection, as they can a
   * crash, so they must wait for timeouts.
   */
  public static final Set<Misbehaviour> SILENCE =
      Collections.unmodifiableSet(
          EnumSet.of(SILENT_SENDER, NO_ACKS, NO_BROADCAST, NO_ATTESTATIONS, SILENT_SUBMITTER));

  /**
   * The misbehaviours that cannot cause the loss of a bundle. If the Byzantine replicas have only
   * these, they must not be able to trigger a resend ([LOSS-1]). Forging bundles is not among them,
   * because a receiver ignores a peer's genuine copy while it verifies a forged copy from the same
   * peer.
   */
  public static final Set<Misbehaviour> HARMLESS =
      EnumSet.of(
          ACKS_HIGH,
          ACKS_LOW,
          ACKS_RANDOM,
          PHI_LIES,
          NO_ACKS,
          REPLAYS,
          NO_ATTESTATIONS,
          EQUIVOCATES,
          FALSE_ANNOUNCEMENTS,
          FETCH_FLOOD,
          SILENT_SUBMITTER,
          RUDE_SUBMITTER,
          MEDDLES);
}
