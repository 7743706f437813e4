package dev.mallard.testnet.game;

import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.server.FakeBundleNode;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Stands in for the nodes of the honest validators. They start epochs, relay what they can certify,
 * and serve the reverse stream's bundles over REST.
 */
final class HonestNodes extends FakeBundleNode {
  private static final Duration EPOCH = Duration.ofDays(7);
  private static final BigInteger NEW_BOND = BigInteger.valueOf(200);

  private final GameNetwork network;
  private final Trace trace;
  private final List<BridgeKey> sourceKeys = new ArrayList<>();
  private boolean hasNewValidators;

  HonestNodes(GameNetwork network, Trace trace) throws IOException {
    super(network.reverse.id);
    this.network = network;
    this.trace = trace;
    sourceKeys.add(network.sourceKeys.getLast());
  }

  /** Returns the honest members of a chain's current validator set. */
  List<BridgeKey> validators(GameChain chain) throws Exception {
    List<BridgeKey> active = new ArrayList<>();
    for (BridgeKey key : keys(chain)) {
      if (chain.registry.isActive(key.address().toHex()).send()) {
        active.add(key);
      }
    }
    return active;
  }

  private List<BridgeKey> keys(GameChain chain) {
    return chain.equals(network.source) ? sourceKeys : network.destinationKeys;
  }

  /**
   * Starts the epochs that are due. On the source, the honest nodes can start an epoch only after
   * new validators have joined.
   */
  void startEpochs() throws Exception {
    for (GameChain chain : hasNewValidators ? network.chains() : List.of(network.destination)) {
      BigInteger start = chain.registry.epochs(chain.registry.epoch().send()).send().component2();
      if (Instant.ofEpochSecond(start.longValueExact()).plus(EPOCH).isBefore(chain.now())) {
        startEpoch(chain);
      }
    }
  }

  private void startEpoch(GameChain chain) throws Exception {
    for (BridgeKey key : keys(chain)) {
      chain.send(key.address().toHex(), chain.registry, chain.registry.awake());
    }
    if (chain.attempt(Account.RELAYER.address(), chain.registry, chain.registry.endEpoch())) {
      trace.add("nodes: epoch", chain.registry.epoch().send() + " of chain " + chain.id);
      // Commands install only a finalized set.
      network.advance(Duration.ZERO);
    }
  }

  /** Starts an epoch of the source, in which the forgers stay unless they were slashed. */
  void startSourceEpoch() throws Exception {
    GameChain source = network.source;
    for (BridgeKey key : network.sourceKeys) {
      source.send(key.address().toHex(), source.registry, source.registry.awake());
    }
    startEpoch(source);
  }

  /** Bonds new validators on the source, who hold over 2/3 even if no forger is slashed. */
  void replaceValidators() throws Exception {
    GameChain source = network.source;
    if (!hasNewValidators) {
      for (Account account : List.of(Account.NEW_VALIDATOR, Account.OTHER_NEW_VALIDATOR)) {
        BridgeKey key = account.key();
        Unrecorded.run(
            new Registration(
                    source.file.registry(),
                    Wallet.open(source.client, new UnrecordedKey(key)),
                    key.address())
                .planJoin(key, new Endpoint("127.0.0.1", 700), NEW_BOND));
        sourceKeys.add(key);
      }
      hasNewValidators = true;
    }
    network.advance(Duration.ofMinutes(1));
    startEpoch(source);
  }

  /**
   * Relays both streams if the destination trusts the source's honest validators, and returns
   * whether any entry was pending. Until then only the defenders deliver the reverse stream.
   */
  boolean relay() throws Exception {
    if (!network.forward.isSignedBy(sourceKeys) || network.forward.hasDiverged()) {
      return false;
    }
    boolean hasDelivered = network.forward.relay(sourceKeys);
    return network.reverse.relay(network.destinationKeys) || hasDelivered;
  }

  @Override
  public Optional<CertifiedBundle> bundle(StreamId stream, long sequence) {
    try {
      List<BuiltBundle> bundles = network.reverse.bundles();
      return stream.equals(network.reverse.id) && sequence <= bundles.size()
          ? Optional.of(certify(bundles.get(Math.toIntExact(sequence - 1))))
          : Optional.empty();
    } catch (Exception failure) { // The web3j calls declare Exception.
      throw new IllegalStateException(failure);
    }
  }

  /**
   * Certifies a bundle of the reverse stream with all of the destination's validators. Their keys
   * are listed in the same order as in every validator set.
   */
  private CertifiedBundle certify(BuiltBundle bundle) {
    BundleHeader header = bundle.header();
    BitSet signers = new BitSet();
    signers.set(0, network.destinationKeys.size());
    var signatures =
        network.destinationKeys.stream().map(key -> network.reverse.sign(header, key)).toList();
    return new CertifiedBundle(
        header, bundle.body(), new Certificate(Attestations.of(header), signers, signatures));
  }
}
