package dev.mallard.net;

import dev.mallard.certify.BridgeSigner;
import dev.mallard.certify.Introduction;
import dev.mallard.certify.IntroductionDigest;
import dev.mallard.certify.SignatureScheme;
import dev.mallard.certify.SigningDomain;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.wire.PeerMessage.Hello;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What this node says first, and what it wants to hear first.
 *
 * @param tlsKey of this node
 * @param signsFor see {@link Introduction}
 */
record Greeting(
    ReplicaId self,
    BridgeSigner key,
    Hash32 tlsKey,
    List<SigningDomain> signsFor,
    SignatureScheme scheme) {

  /** For one peer, or for {@link Introduction#anybody}. Signs, which may take long. */
  Hello hello(ReplicaId called) {
    Introduction said = new Introduction(self.rsm(), called, signsFor);
    return new Hello(said, key.sign(IntroductionDigest.text(said, tlsKey)));
  }

  /**
   * Who speaks, by its signature.
   *
   * @param spokenWith the TLS key of the connection
   */
  Optional<ReplicaId> speaker(Hello hello, Hash32 spokenWith) {
    return scheme
        .recover(IntroductionDigest.of(hello.said(), spokenWith), hello.signature())
        .map(signer -> new ReplicaId(hello.said().rsm(), signer));
  }

  /** Chains for which both sign for the same Inbox: only of these they speak. */
  Set<RsmId> agreed(Introduction said) {
    return signsFor.stream()
        .filter(said.signsFor()::contains)
        .map(SigningDomain::chain)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Why a peer can't be spoken with, in words for an operator; empty if it can. */
  Optional<String> problem(Introduction said, ReplicaId peer) {
    if (!said.called().equals(self)) {
      return Optional.of(
          "it looks for validator "
              + said.called().key()
              + " of chain "
              + said.called().rsm()
              + " here, who seems to have named this node's endpoint");
    }
    Set<RsmId> agreed = agreed(said);
    if (!agreed.contains(self.rsm()) || !agreed.contains(peer.rsm())) {
      return Optional.of(
          "it signs for "
              + said.signsFor()
              + ", this node for "
              + signsFor
              + ": one of them has a wrong chain.inbox or remote.inbox, or another net.protection");
    }
    return Optional.empty();
  }
}
