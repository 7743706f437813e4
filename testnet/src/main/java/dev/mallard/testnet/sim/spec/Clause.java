package dev.mallard.testnet.sim.spec;

/** The clauses of PROTOCOL.md that a run exercises and checks. */
public enum Clause {
  G_1("what a correct replica delivers as bundle k is what the source sent as bundle k."),
  G_2("what the source sends reaches every correct replica of the destination."),
  G_3("an ack is never ahead of the disk."),
  G_4("memory and disk stay within configured windows, whatever others do."),
  G_5("without faults a bundle crosses once."),
  G_6("attestations and acks are signed, so that all can check who said what."),
  G_7("quacked and executed are two states."),
  OUT_1("the Outbox keeps a count and a hash chain over all entries."),
  OUT_2("a node reads finalized blocks only, and never steps over a gap."),
  OUT_3("a bundle follows from the finalized chain; all correct replicas build the same."),
  CERT_1("what is signed is on disk first, and nothing else is signed for that count."),
  CERT_2("a certificate has attestations of at least total less u stake."),
  CERT_3("two attestations of one replica for one count that differ are kept as evidence."),
  CERT_4("in a large set attestations go to collectors, who share the certificate."),
  CERT_5("conflicting attestations are relayed, and evidence reaches every local peer."),
  SCHED_1("slots are apportioned by stake with Hamilton's method, in integers."),
  SCHED_2("bundle k crosses first from its scheduled sender to its receiver."),
  SCHED_3("resends walk over pairs until more than u of both sides was carried."),
  SCHED_4("a replica too small for a slot still acknowledges and resends."),
  SCHED_5("slots decide who acts, exact stake decides what counts."),
  SEND_1("only the scheduled replica sends a bundle."),
  SEND_2("at most a window of bundles is in flight beyond the quack frontier."),
  SEND_3("senders tell the highest certified and the highest quacked bundle truly."),
  RECV_1("a bundle is taken only after all checks, its certificate the last."),
  RECV_2("a bundle from across is made durable, then shown to all local peers."),
  RECV_3("acks cover only what an fsync has made durable."),
  ACK_1("an ack names what is durable here, and which of the next bundles are held."),
  ACK_2("acks rotate over the source's replicas; an idle stream falls silent."),
  ACK_3("in a large set acks go to a bundle's collectors, and to whoever asks."),
  QUACK_1("a quack is acks with u + 1 stake: a correct replica holds it."),
  QUACK_2("the acks behind a quack are its certificate."),
  QUACK_3("a collector shares the quack, and peers verify it."),
  LOSS_1("only complaints with r + 1 stake cause a resend; without faults none."),
  LOSS_2("a complaint quorum opens a round, in which the pair's sender resends."),
  LOSS_3("in a large set resend pairs come due by time, several at once."),
  GC_1("nothing is forgotten before it is quacked, or executed and retained."),
  GC_2("what r + 1 stake calls quacked is fetched from local peers."),
  GC_3("what the finalized Inbox has executed need not be fetched."),
  CATCH_1("a restart costs what is unacknowledged, not history."),
  DLV_1("the Inbox executes entries in order, each once, with a certificate."),
  DLV_2("submitting rotates by stake; without faults one transaction carries a bundle."),
  DLV_3("submitting twice is harmless, false deliveries are refused."),
  DLV_4("outcomes come back as receipts, and value is conserved."),
  DLV_5("who is seen to be down is not waited for long; whoever is wrong about it sends twice."),
  EPOCH_4("who has left may stop when its node says so, and nothing is lost by it."),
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
