package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.picsou.internal.wire.PeerMessage.Hello;
import dev.mallard.picsou.internal.wire.identity.Introduction;
import dev.mallard.picsou.internal.wire.identity.IntroductionDigest;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Creates this node's Hello and checks the Hello of a peer. A Hello is signed with the bridge key
 * and covers the sender's TLS key, which binds the connection to a validator.
 *
 * @param tlsKey the hash of this node's TLS public key
 * @param signsFor the chains and Inbox addresses for which this node signs; see {@link
 *     Introduction}
 */
public record Handshake(
    ReplicaId self,
    BridgeSigner key,
    Hash32 tlsKey,
    List<SigningDomain> signsFor,
    SignatureScheme scheme) {

  /** Returns the same node's handshake for other chains. */
  public Handshake signingFor(List<SigningDomain> domains) {
    return new Handshake(self, key, tlsKey, SigningDomain.ordered(domains), scheme);
  }

  /**
   * Returns a signed Hello addressed to one peer, or to {@link Introduction#anyValidator}. Signing
   * may be slow.
   */
  public Hello hello(ReplicaId recipient) {
    Introduction introduction = new Introduction(self.rsm(), recipient, signsFor);
    return new Hello(introduction, key.sign(IntroductionDigest.text(introduction, tlsKey)));
  }

  /**
   * Recovers the sender of a Hello from its signature. Returns empty if no key can be recovered.
   *
   * @param senderTlsKey the hash of the TLS key that the sender uses on this connection
   */
  public Optional<ReplicaId> recoverSender(Hello hello, Hash32 senderTlsKey) {
    return scheme
        .recover(IntroductionDigest.of(hello.introduction(), senderTlsKey), hello.signature())
        .map(signer -> new ReplicaId(hello.introduction().rsm(), signer));
  }

  /**
   * Returns the chains for which the peer and this node are configured with the same Inbox. The two
   * nodes exchange messages about these chains only.
   */
  public Set<RsmId> agreedChains(Introduction introduction) {
    return signsFor.stream()
        .filter(introduction.signsFor()::contains)
        .map(SigningDomain::chain)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns why the peer's introduction is incompatible with this node, as text for an operator, or
   * empty if it is compatible.
   */
  Optional<String> incompatibility(Introduction introduction, ReplicaId peer) {
    if (!introduction.called().equals(self)) {
      return Optional.of(
          "the peer expects validator "
              + introduction.called().key()
              + " of chain "
              + introduction.called().rsm()
              + " at this address; that validator seems to advertise this node's endpoint");
    }
    Set<RsmId> agreed = agreedChains(introduction);
    if (!agreed.contains(self.rsm()) || !agreed.contains(peer.rsm())) {
      return Optional.of(
          "the peer signs for "
              + introduction.signsFor()
              + ", this node for "
              + signsFor
              + ": one of them has a wrong chain.inbox or remote.inbox, or a different"
              + " net.protection");
    }
    return Optional.empty();
  }
}
