package dev.mallard.testnet.sim.spec;

/** The clauses of PROTOCOL.md that a run exercises and checks. */
public enum Clause {
  G_1("a correct replica delivers as bundle k only the source's bundle k."),
  G_2("every bundle that the source sends reaches every correct replica of the destination."),
  G_3("an ack is never ahead of the disk."),
  G_4("memory and disk stay within configured windows, whatever peers do."),
  G_5("without faults a bundle crosses once."),
  G_6("attestations and acks are signed, so any replica can verify their author."),
  G_7("quacked and executed are distinct states of a bundle."),
  OUT_1("the Outbox keeps a count and a hash chain over all entries."),
  OUT_2("a node reads finalized blocks only, and never skips an entry."),
  OUT_3(
      "the finalized chain determines each bundle, so all correct replicas build the same"
          + " bundles."),
  CERT_1(
      "an attestation is durable before its signature is sent, and no other is signed for the same"
          + " entry count."),
  CERT_2("a certificate has attestations by at least the total stake minus u."),
  CERT_3(
      "two different attestations by one replica for the same entry count are stored as evidence."),
  CERT_4("in a large validator set, attestations go to collectors, which share the certificate."),
  CERT_5("conflicting attestations are relayed, and evidence reaches every local peer."),
  SCHED_1("slots are apportioned by stake with Hamilton's method, in integers."),
  SCHED_2("bundle k crosses first from its scheduled sender to its receiver."),
  SCHED_3(
      "resends try sender-receiver pairs until the pairs' stake exceeds the sum of both sides' u."),
  SCHED_4("a replica with too little stake for a schedule slot still acknowledges and resends."),
  SCHED_5("schedule slots decide which replica acts; quorums use exact stake."),
  SEND_1("only the scheduled replica sends a bundle."),
  SEND_2("at most a window of bundles is in flight beyond the highest quacked bundle."),
  SEND_3("senders accurately announce their highest certified and highest quacked bundle."),
  RECV_1("a bundle is accepted only after all checks; its certificate is verified last."),
  RECV_2("a bundle from the source is made durable, then broadcast to all local peers."),
  RECV_3("acks cover only what an fsync has made durable."),
  ACK_1(
      "an ack states up to which bundle the replica's disk is complete, and which later bundles it"
          + " holds."),
  ACK_2("acks rotate over the source's replicas; an idle stream falls silent."),
  ACK_3(
      "in a large validator set, acks go to a bundle's collectors and to replicas that request"
          + " them."),
  QUACK_1("a quack needs acks by u + 1 stake, so a correct replica holds the bundle."),
  QUACK_2("the signed acks that form a quack are its proof."),
  QUACK_3("a collector shares the quack, and peers verify it."),
  LOSS_1("only loss reports by r + 1 stake cause a resend; a fault-free run has none."),
  LOSS_2("a quorum of loss reports starts a round, in which the next pair's sender resends."),
  LOSS_3("in a large validator set, timeouts trigger resends, by several pairs at once."),
  FLOW_1(
      "a replica attests only within its congestion window, which has a floor and grows only by quacks."),
  FLOW_2("the congestion window delays an attestation by a bounded time."),
  FLOW_3("queued bundles are not resent, but none is presumed queued beyond the maximum timeout."),
  FLOW_4("overload does not multiply the copies of a bundle."),
  GC_1(
      "the source prunes a bundle only once it is quacked, the destination only after execution and"
          + " the retention period."),
  GC_2("bundles that r + 1 stake announces as quacked are fetched from local peers."),
  GC_3("bundles that the finalized Inbox has executed need not be fetched."),
  CATCH_1(
      "the cost of a restart depends on the unacknowledged bundles, not on the stream's history."),
  DLV_1("the Inbox executes entries in order, each once, with a certificate."),
  DLV_2("delivery turns rotate by stake; without faults one transaction carries a bundle."),
  DLV_3("duplicate deliveries are harmless, and forged deliveries are rejected."),
  DLV_4("outcomes come back as receipts, and value is conserved."),
  DLV_5(
      "a replica that appears to be down is soon replaced; a false suspicion costs only a"
          + " duplicate."),
  EPOCH_4(
      "a former validator may stop its node once the node reports that this is safe, and no bundle"
          + " is lost."),
  EPOCH_8("current validators re-sign bundles whose certificates have expired, and nothing else.");

  private final String meaning;

  Clause(String meaning) {
    this.meaning = meaning;
  }

  /** Returns a one-sentence summary of the clause. */
  public String meaning() {
    return meaning;
  }

  /** Returns the clause's tag as PROTOCOL.md writes it, such as {@code G-1}. */
  public String tag() {
    return name().replace('_', '-');
  }
}
