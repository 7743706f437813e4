package dev.mallard.chain.evm;

import dev.mallard.stake.BridgeAddress;
import java.util.Optional;
import org.web3j.utils.Numeric;

/**
 * The version of a deployment, which its Outbox reports. A higher minor version only adds.
 *
 * @param major changes what nodes must sign or submit
 */
public record ContractsVersion(long major, long minor) {
  /** Of an Outbox without {@code VERSION()}. */
  public static final ContractsVersion UNVERSIONED = new ContractsVersion(1, 0);

  /** What this program deploys. */
  public static final ContractsVersion CURRENT = new ContractsVersion(1, 1);

  private static final String VERSION = "VERSION()";

  /** Sends one request. */
  @FunctionalInterface
  interface Rpc {
    RpcAnswer ask(RpcCall call) throws EndpointFaultException;
  }

  /** The code decides whether to call: an endpoint's own failure can look like a revert. */
  static ContractsVersion read(Rpc rpc, BridgeAddress outbox) throws EndpointFaultException {
    byte[] code = rpc.ask(RpcCall.code(outbox, "latest")).object("the Outbox's code").asData();
    if (!BridgeAbi.dispatches(Numeric.toHexString(code), VERSION)) {
      return UNVERSIONED;
    }
    RpcCall call = RpcCall.view(outbox, BridgeAbi.selector(VERSION), "latest");
    AbiReader fields = new AbiReader(rpc.ask(call).object("the contracts' version").asData());
    return new ContractsVersion(fields.number(0), fields.number(1));
  }

  /** Why this program must not use the deployment, with the remedy. */
  public Optional<String> problem() {
    return major <= CURRENT.major
        ? Optional.empty()
        : Optional.of(
            "upgrade Mallard: a newer version deployed these contracts (version "
                + this
                + "), and this program supports up to "
                + CURRENT.major
                + ".x");
  }

  @Override
  public String toString() {
    return major + "." + minor;
  }
}
