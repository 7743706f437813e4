package dev.mallard.node.provider;

import dev.mallard.chain.cometbft.LightClientOptions;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.chain.internal.QuorumSetting;
import dev.mallard.chain.spi.ChainSettings;
import dev.mallard.chain.spi.ConfiguredChain;
import dev.mallard.chain.spi.ConnectorProvider;
import dev.mallard.config.input.Urls;
import dev.mallard.operations.evm.connector.EvmChain;
import dev.mallard.stake.BridgeAddress;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Provides the {@code evm} chain family: chains with the bridge's contracts. */
public final class EvmProvider implements ConnectorProvider {

  @Override
  public String family() {
    return "evm";
  }

  @Override
  public Set<String> keys() {
    Set<String> keys = new HashSet<>(secretKeys());
    keys.addAll(
        List.of("outbox", "inbox", "registry", "bridge", "deployment-block", QuorumSetting.KEY));
    keys.addAll(List.of(ProofsReader.TRUSTED_BLOCK, ProofsReader.TRUSTING_DAYS));
    Stream.of(ProfileKey.values()).forEach(key -> keys.add(key.toString()));
    return keys;
  }

  @Override
  public Set<String> secretKeys() {
    return Set.of("rpc-urls", "web-socket-url", ProofsReader.COMET_URLS);
  }

  @Override
  public Set<String> reloadableKeys() {
    Set<String> keys = new HashSet<>(secretKeys());
    keys.addAll(List.of("bridge", QuorumSetting.KEY));
    Stream.of(
            ProfileKey.TIP_WEI_MIN,
            ProfileKey.FEE_WEI_MAX,
            ProfileKey.LOG_RANGE_BLOCKS_MAX,
            ProfileKey.BATCH_CALLS_MAX)
        .forEach(key -> keys.add(key.toString()));
    return keys;
  }

  @Override
  public Optional<ConfiguredChain> configure(ChainSettings fields) {
    Optional<List<URI>> rpcUrls = fields.urls("rpc-urls", Urls.HTTP);
    Optional<URI> webSocketUrl = fields.url("web-socket-url", Set.of("ws", "wss"));
    Optional<BridgeAddress> outbox = fields.address("outbox");
    Optional<BridgeAddress> inbox = fields.address("inbox");
    Optional<BridgeAddress> registry = fields.address("registry");
    Optional<BridgeAddress> bridge =
        fields.has("bridge") ? fields.address("bridge") : Optional.empty();
    reportDuplicateAddress(fields, "inbox", inbox, "outbox", outbox);
    reportDuplicateAddress(fields, "registry", registry, "outbox", outbox);
    reportDuplicateAddress(fields, "registry", registry, "inbox", inbox);
    reportDuplicateAddress(fields, "bridge", bridge, "outbox", outbox);
    reportDuplicateAddress(fields, "bridge", bridge, "inbox", inbox);
    Optional<Long> deploymentBlock = fields.number("deployment-block", 0, Long.MAX_VALUE);
    int quorum = QuorumSetting.read(fields, "rpc-urls", rpcUrls);
    Optional<LightClientOptions> proofs = new ProofsReader(fields).read();
    ChainProfile profile =
        ChainProfile.read(
            key -> valueOf(fields, key), (key, remedy) -> fields.note(key.toString(), remedy));
    return Stream.of(rpcUrls, outbox, inbox, registry, deploymentBlock).anyMatch(Optional::isEmpty)
        ? Optional.empty()
        : Optional.of(
            new EvmChain(
                rpcUrls.orElseThrow(),
                webSocketUrl,
                outbox.orElseThrow(),
                inbox.orElseThrow(),
                registry.orElseThrow(),
                bridge,
                deploymentBlock.orElseThrow(),
                proofs,
                profile,
                quorum,
                List.of()));
  }

  /**
   * Returns the configured value of a chain profile setting. For the finality setting, returns
   * {@code instant} if that is configured and otherwise {@code node}, so that finality is never
   * auto-detected. {@link ProofsReader} handles {@code verified} and rejects invalid values.
   */
  private static Optional<Object> valueOf(ChainSettings fields, ProfileKey key) {
    Optional<Object> value = fields.value(key.toString());
    return key == ProfileKey.FINALITY
        ? Optional.of(value.filter(ProofsReader.INSTANT::equals).orElse(ProofsReader.NODE))
        : value;
  }

  private static void reportDuplicateAddress(
      ChainSettings fields,
      String key,
      Optional<BridgeAddress> address,
      String otherKey,
      Optional<BridgeAddress> other) {
    if (address.isPresent() && address.equals(other)) {
      fields.note(
          key,
          "same address as chain." + otherKey + ": set each key to its own contract's address");
    }
  }
}
