package dev.mallard.operations.evm.account;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.family.UnrecognizedNodeException;
import java.io.IOException;
import java.net.URI;
import java.util.Set;

/** Tells a URL that serves no JSON-RPC from a failing EVM node. */
public final class EvmDetection {
  /** A REST API gives one of these responses to a JSON-RPC request. */
  private static final Set<Integer> NO_JSON_RPC = Set.of(404, 405);

  private EvmDetection() {}

  /** Connects to a node whose family is not known yet. */
  public static ChainClient connect(URI rpc, ChainProfile overrides) throws IOException {
    try {
      return ChainClient.connect(rpc, overrides);
    } catch (IOException failed) {
      throw classify(failed);
    }
  }

  /**
   * Returns an {@link UnrecognizedNodeException} if the failure's HTTP status suggests a node of
   * another kind of chain, and otherwise the failure itself.
   */
  public static IOException classify(IOException failure) {
    return failure.getCause() instanceof IOException cause
            && cause.getCause() instanceof HttpStatusException http
            && NO_JSON_RPC.contains(http.status())
        ? new UnrecognizedNodeException(String.valueOf(failure.getMessage()), cause)
        : failure;
  }
}
