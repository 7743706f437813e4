package dev.mallard.testnet.scenarios.attack;

import static dev.mallard.chain.evm.ContractsFeature.OPENING;
import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.Outbox;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.net.tls.TlsIdentity;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.identity.Contact;
import dev.mallard.picsou.internal.wire.identity.Introduction;
import dev.mallard.picsou.internal.wire.identity.IntroductionDigest;
import dev.mallard.picsou.internal.wire.identity.SignedContact;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.state.NetworkState;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * A Byzantine validator. It holds the real bridge key of a validator whose honest node is stopped,
 * and misbehaves on the streams between its own chain and the first remote chain of the test
 * network.
 */
final class ByzantineValidator {
  private static final SignatureScheme SCHEME = SignatureSchemes.fastest();

  private final ReplicaId id;
  private final NetworkState.Node node;
  private final BridgeKey key;
  private final TlsIdentity tls = TlsIdentity.generate(new SecureRandom());
  private final List<SigningDomain> signsFor;
  private final StreamId outgoing;
  private final StreamId incoming;
  private final AttestationDigest attestations;
  private final AckDigest acks;

  /** Creates a Byzantine validator with the bridge key from the given node's folder. */
  ByzantineValidator(NetworkState.Side side, List<NetworkState.Side> others, NetworkState.Node node)
      throws IOException {
    Path config = Path.of(node.config());
    this.node = node;
    this.key =
        BridgeKeystore.load(
            config.resolveSibling("bridge-key.json"),
            config.resolveSibling("bridge-key.password"),
            SCHEME);
    SigningDomain local = domain(side);
    SigningDomain remote = domain(others.getFirst());
    List<SigningDomain> domains = new ArrayList<>(List.of(local));
    others.forEach(other -> domains.add(domain(other)));
    this.signsFor = SigningDomain.ordered(domains);
    this.id = new ReplicaId(local.chain(), key.address());
    this.outgoing = new StreamId(local.chain(), remote.chain());
    this.incoming = new StreamId(remote.chain(), local.chain());
    this.attestations =
        new AttestationDigest(remote.chain(), remote.inbox(), outboxInDigest(side, remote.chain()));
    this.acks = new AckDigest(remote.chain());
  }

  /**
   * Returns the address of this chain's Outbox if the signed digest of attestations for the given
   * destination includes that address ([CERT-1]), and otherwise empty.
   */
  private static Optional<BridgeAddress> outboxInDigest(NetworkState.Side side, RsmId destination)
      throws IOException {
    String address = side.contracts().orElseThrow().outbox();
    try (ChainClient chain = ChainClient.open(side.chainId(), side.rpcUrl())) {
      if (!ContractsVersion.read(chain.web3j(), address).has(OPENING)) {
        return Optional.empty();
      }
      Outbox outbox = Outbox.load(address, chain.web3j(), chain.reader(), new DefaultGasProvider());
      String remote = callView(outbox.outboxAt(BigInteger.valueOf(destination.value())));
      return BridgeAddress.fromHex(remote).equals(BridgeAddress.ZERO)
          ? Optional.empty()
          : Optional.of(BridgeAddress.fromHex(address));
    }
  }

  private static SigningDomain domain(NetworkState.Side side) {
    return new SigningDomain(
        new RsmId(side.chainId()), BridgeAddress.fromHex(side.contracts().orElseThrow().inbox()));
  }

  ReplicaId id() {
    return id;
  }

  NetworkState.Node node() {
    return node;
  }

  /**
   * Returns whether this Byzantine validator runs in place of the given node, that is, uses its
   * bridge key.
   */
  boolean replaces(NetworkState.Node candidate) {
    return node.key().equals(candidate.key());
  }

  SSLContext tls() {
    return tls.context();
  }

  /** Returns the stream that this validator's chain sends. */
  StreamId outgoing() {
    return outgoing;
  }

  /** Returns the stream that this validator's chain receives. */
  StreamId incoming() {
    return incoming;
  }

  PeerMessage.Hello hello(ReplicaId recipient) {
    Introduction introduction = new Introduction(id.rsm(), recipient, signsFor);
    return new PeerMessage.Hello(
        introduction, key.sign(IntroductionDigest.of(introduction, tls.publicKeyHash())));
  }

  /**
   * Returns a forged contact for another validator. It is dated a day ahead, so it appears newer
   * than the genuine contact.
   */
  SignedContact contact(ReplicaId subject, Endpoint endpoint, Signature signature) {
    long later = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
    return new SignedContact(new Contact(subject, endpoint, later), signature);
  }

  /** Recovers the address of the bridge key that signed a Hello. */
  static BridgeAddress signer(PeerMessage.Hello hello, Hash32 tlsKeyHash) throws IOException {
    return SCHEME
        .recover(IntroductionDigest.of(hello.introduction(), tlsKeyHash), hello.signature())
        .orElseThrow(() -> new IOException("a Hello with an invalid signature"));
  }

  SignedAttestation sign(Attestation statement) {
    return new SignedAttestation(statement, key.sign(attestations.of(statement)));
  }

  SignedAck signAck(long cumulative) {
    return signAck(Epoch.FIRST, cumulative);
  }

  SignedAck signAck(Epoch epoch, long cumulative) {
    return new SignedAck(
        incoming, epoch, cumulative, key.sign(acks.of(incoming, epoch, cumulative)));
  }
}
