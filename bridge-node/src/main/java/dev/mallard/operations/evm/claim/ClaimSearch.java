package dev.mallard.operations.evm.claim;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.model.audit.TokenAccounts;
import dev.mallard.operations.family.model.claim.ClaimStreams;
import dev.mallard.operations.family.model.claim.ClaimText;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.guide.AnswerPayload;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Finds one chain's open claims, the rights to a refund after a cancelled payout, that concern a
 * remote chain. For each claim it also finds the Outbox entry that must be proven to settle it.
 */
public final class ClaimSearch {
  private final WritableChain deployment;
  private final ClaimStreams streams;
  private final BigInteger remote;

  public ClaimSearch(WritableChain deployment, ClaimStreams streams) {

    this.streams = streams;
    this.deployment = deployment;
    this.remote = BigInteger.valueOf(streams.remote().value());
  }

  /**
   * Returns the open claims. In an unrestricted search, a claim that matches no entry of the Outbox
   * is returned as blocked, because its payout was forged.
   *
   * @param only if present, restricts the result to the claims about this transfer, which either
   *     chain may have sent
   */
  public List<Claimable> find(Optional<TransferEntry> only) throws IOException {
    Map<Hash32, List<Hash32>> causes = openCausesBySubject();
    RefundGas gas = only.isPresent() ? RefundGas.UNLIMITED : RefundGas.LIMITED;
    List<Claimable> found = new ArrayList<>();
    for (Map.Entry<Hash32, Sent> proof : proofs(causes.keySet()).entrySet()) {
      Sent sent = proof.getValue();
      for (Hash32 cause : Objects.requireNonNull(causes.remove(proof.getKey()))) {
        if (only.isEmpty() || sent.logged().isAbout(only.get())) {
          boolean isForRefund = !proof.getKey().equals(sent.hash());
          found.add(new Claim(deployment, cause, sent, isForRefund).toClaimable(gas));
        }
      }
    }
    if (only.isEmpty() && streams.cancelsMessages()) {
      found.addAll(new MessageClaims(deployment).list(streams.remote(), causes.keySet()));
    } else if (only.isEmpty()) {
      causes.values().stream().flatMap(List::stream).map(this::forged).forEach(found::add);
    }
    return found;
  }

  private Claimable forged(Hash32 cause) {
    return new Claimable.Blocked(
        ClaimText.forged(cause, new StreamId(deployment.id(), streams.remote())));
  }

  private Map<Hash32, List<Hash32>> openCausesBySubject() throws IOException {
    Map<Hash32, List<Hash32>> causes = new LinkedHashMap<>();
    Set<Hash32> seen = new HashSet<>();
    for (Log log : deployment.events(deployment.file().outbox(), Outbox.CLAIMOPENED_EVENT).all()) {
      var opened = OutboxReader.CLAIM_OPENED.decode(log);
      if (opened.chain().equals(remote) && seen.add(opened.cause())) {
        Hash32 subject = deployment.read(deployment.outboxReader().claims(remote, opened.cause()));
        if (!subject.equals(Hash32.ZERO)) {
          causes.computeIfAbsent(subject, first -> new ArrayList<>()).add(opened.cause());
        }
      }
    }
    return causes;
  }

  /**
   * Finds the Outbox entries that claims refer to, in one pass over the logs, newest first. Each of
   * {@code subjects} is the entry hash or refund ID by which a claim refers to its entry. Subjects
   * that match no entry are missing from the result.
   */
  private Map<Hash32, Sent> proofs(Set<Hash32> subjects) throws IOException {
    Map<Hash32, Sent> proofs = new LinkedHashMap<>();
    if (!subjects.isEmpty()) {
      var _ =
          new SentSearch(deployment, remote)
              .newest(sent -> {
                subjectsOf(sent).stream()
                    .filter(subjects::contains)
                    .forEach(subject -> proofs.put(subject, sent));
                return proofs.size() == subjects.size();
              });
    }
    return proofs;
  }

  /**
   * Returns the identifiers by which a claim can refer to an entry: its hash and, for a transfer,
   * its refund ID. The list is empty unless the entry is a transfer, a response or a cancellation,
   * because no other entry causes a payout.
   */
  private List<Hash32> subjectsOf(Sent sent) {
    OutboxEntry entry = sent.entry();
    if (entry.has(OutboxEntry.SYSTEM)) {
      return AnswerPayload.of(entry).isPresent() || sent.logged().cancelled().isPresent()
          ? List.of(sent.hash())
          : List.of();
    }
    if (TransferEntry.in(sent.logged(), deployment.file().bridge()).isEmpty()) {
      return List.of();
    }
    return List.of(
        sent.hash(),
        TokenAccounts.refundId(entry.index(), PayloadHash.KECCAK.digest(entry.payload())));
  }
}
