package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Mistake;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;

/**
 * Checks the configured contract addresses and deployment block against the chain. The Outbox and
 * the Inbox each store the other's address, so one correct address is enough to suggest the other.
 */
public record ContractsCheck(RpcPool pool, EvmOptions options) {
  private static final int WORD_BYTES = 32;

  /**
   * Returns the configuration errors that the contracts reveal, or an empty list if there are none.
   */
  public List<Mistake> findErrors(StreamId outgoing) throws ChainUnavailableException {
    return pool.confirmedChange(
        "the addresses that the Outbox and the Inbox store for each other",
        List.of(),
        rpc -> findErrors(rpc, outgoing));
  }

  private List<Mistake> findErrors(RpcEndpoint endpoint, StreamId outgoing)
      throws EndpointFaultException {
    BridgeAddress outbox = options.outbox();
    BridgeAddress inbox = options.inbox();
    List<View<BridgeAddress>> views =
        List.of(
            new OutboxReader(outbox).inbox(),
            new InboxReader(inbox).outbox(),
            new InboxReader(outbox).outbox());
    List<RpcResponse> responses =
        endpoint.send(views.stream().map(view -> view.at("latest")).toList());
    Optional<BridgeAddress> inboxOfOutbox = returnedAddress(views.getFirst(), responses.getFirst());
    Optional<BridgeAddress> outboxOfInbox = returnedAddress(views.get(1), responses.get(1));
    boolean isOutboxNamed = outboxOfInbox.equals(Optional.of(outbox));
    boolean isInboxNamed = inboxOfOutbox.equals(Optional.of(inbox));
    if (isOutboxNamed && isInboxNamed) {
      Optional<String> newer = ContractsVersionQuery.read(endpoint::send, outbox).problem();
      return newer.isPresent()
          ? List.of(configError("outbox", outbox, newer.get()))
          : checkDeploymentBlock(endpoint, outgoing);
    }
    if (outboxOfInbox.isPresent() && !isOutboxNamed && (isInboxNamed || inboxOfOutbox.isEmpty())) {
      return List.of(
          configError(
              "outbox", outbox, "write " + outboxOfInbox.get() + ", which is stored in the Inbox"));
    }
    if (inboxOfOutbox.isPresent() && !isInboxNamed && (isOutboxNamed || outboxOfInbox.isEmpty())) {
      return List.of(
          configError(
              "inbox", inbox, "write " + inboxOfOutbox.get() + ", which is stored in the Outbox"));
    }
    if (inboxOfOutbox.isPresent()) {
      return List.of(
          configError(
              "inbox",
              inbox,
              "it belongs to Outbox "
                  + outboxOfInbox.orElse(BridgeAddress.ZERO)
                  + ", and outbox "
                  + outbox
                  + " to Inbox "
                  + inboxOfOutbox.get()
                  + ": write both addresses from the same deployment"));
    }
    String swappedHint =
        returnedAddress(views.get(2), responses.get(2)).isPresent() ? "this is the Inbox: " : "";
    return List.of(
        configError("outbox", outbox, swappedHint + "write the address of this chain's Outbox"),
        configError("inbox", inbox, "write the address of this chain's Inbox"));
  }

  /**
   * Reports an error if the stream already had entries before the configured deployment block. The
   * node would never read those entries.
   */
  private List<Mistake> checkDeploymentBlock(RpcEndpoint endpoint, StreamId outgoing)
      throws EndpointFaultException {
    long start = options.deploymentBlock();
    if (start < 2) {
      return List.of();
    }
    RpcResponse before =
        endpoint.send(
            new OutboxReader(options.outbox())
                .stream(BridgeAbi.id(outgoing.destination())).at(RpcCall.quantity(start - 1)));
    if (before instanceof RpcResponse.Failure || data(before).length == 0) {
      return List.of(); // The state is pruned, or the Outbox was not deployed yet.
    }
    long missed = OutboxLogs.parseState(before, options.outbox()).count();
    return missed == 0
        ? List.of()
        : List.of(
            new Mistake(
                "deployment-block",
                Long.toString(start),
                "write the block in which the Outbox was deployed, or an earlier one: "
                    + missed
                    + " messages were sent before the configured block"));
  }

  private static Mistake configError(String key, BridgeAddress value, String remedy) {
    return new Mistake(key, value.toString(), remedy);
  }

  /**
   * Returns the address that a getter returned, or empty if the result is not a single word or is
   * the zero address.
   */
  private static Optional<BridgeAddress> returnedAddress(
      View<BridgeAddress> getter, RpcResponse response) throws EndpointFaultException {
    if (data(response).length != WORD_BYTES) {
      return Optional.empty();
    }
    return Optional.of(getter.in(response)).filter(a -> !a.equals(BridgeAddress.ZERO));
  }

  /**
   * Returns a call's return data. The data is empty if the call reverted, as it does on an
   * unrelated contract, or if the account has no code.
   */
  private static byte[] data(RpcResponse response) throws EndpointFaultException {
    boolean isReverted = response instanceof RpcResponse.Failure failure && failure.isRevert();
    return isReverted ? new byte[0] : response.object("a contract's return data").asData();
  }
}
