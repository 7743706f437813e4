package dev.mallard.node;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Fence;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.spi.NodeContext;
import dev.mallard.config.NodeConfig;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** Opens the local chain through the provider of its chain family, such as EVM or etcd. */
public final class Connectors {
  private Connectors() {}

  /**
   * Opens the connector of the local chain. An unreachable chain does not make this method fail.
   */
  public static ChainConnector open(NodeConfig config, BridgeSigner key) throws IOException {
    return config.chain().familyConfig().open(context(config, key));
  }

  /** Opens a read-only source of the local chain's validator sets, which needs no bridge key. */
  public static ValidatorList localValidators(NodeConfig config) throws IOException {
    NodeContext.Signer none =
        _ -> {
          throw new ChainUnavailableException("a read-only validator list has no signing key");
        };
    return config.chain().familyConfig().validators(context(config, BridgeAddress.ZERO, none));
  }

  /** Returns a running node's source of the local chain's validator sets. */
  static ValidatorList validatorList(NodeConfig config, ChainConnector chain) throws IOException {
    Optional<ValidatorList> shared = validatorsOf(chain);
    // Read validator sets through the existing connector if possible. A separate source might be a
    // second light client, which would be queried so rarely that its trusting period would expire.
    return shared.isPresent() ? shared.get() : localValidators(config);
  }

  static Optional<ValidatorList> validatorsOf(ChainConnector chain) {
    return chain instanceof ValidatorList own ? Optional.of(own) : chain.validators();
  }

  static NodeContext context(NodeConfig config, BridgeSigner key) {
    return context(config, key.address(), text -> sign(key, text));
  }

  private static NodeContext context(
      NodeConfig config, BridgeAddress key, NodeContext.Signer signer) {
    return new NodeContext(
        config.chain().id(),
        key,
        signer,
        config.dataFolder(),
        config.net().endpoint(),
        Duration.ofMillis(config.chain().pollMillis()),
        Duration.ofSeconds(config.chain().headAgeSecondsMax()),
        config.delivery().gasMax(),
        config.net().protection().isSigned());
  }

  /**
   * Signs a connector's transaction with the bridge key. If the watchdog has abandoned the calling
   * operation as stalled, that operation gets no signature.
   */
  public static Bytes sign(BridgeSigner key, byte[] text) throws ChainUnavailableException {
    try {
      return Fence.request(() -> key.sign(text)).compact();
    } catch (SignerUnavailableException unreachable) {
      throw new ChainUnavailableException(String.valueOf(unreachable.getMessage()), unreachable);
    }
  }
}
