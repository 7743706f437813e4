package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import org.web3j.utils.Numeric;

/** Reads the version of a deployment's contracts through the connector's JSON-RPC client. */
public final class ContractsVersionQuery {
  private ContractsVersionQuery() {}

  /** Sends one JSON-RPC call. */
  @FunctionalInterface
  public interface Rpc {
    RpcResponse send(RpcCall call) throws EndpointFaultException;
  }

  /**
   * Reads the version of an Outbox. Returns {@link ContractsVersion#UNVERSIONED} if the bytecode
   * has no {@code VERSION()} function. A failed call would not show that the function is missing,
   * because an endpoint's own failure can look like a revert.
   */
  public static ContractsVersion read(Rpc rpc, BridgeAddress outbox) throws EndpointFaultException {
    byte[] code = rpc.send(RpcCall.code(outbox, "latest")).object("the Outbox's code").asData();
    if (!OutboxReader.hasVersion(Numeric.toHexString(code))) {
      return ContractsVersion.UNVERSIONED;
    }
    View<ContractsVersion> version = new OutboxReader(outbox).version();
    return version.in(rpc.send(version.at("latest")));
  }
}
