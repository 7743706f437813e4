package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.EndpointState;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.SendVerdict;
import dev.mallard.chain.evm.internal.rpc.TransactionReader;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Sends ("offers") signed transactions to all RPC endpoints, because an endpoint can accept a
 * transaction and never relay it. The caller normally waits only for the first endpoint that
 * accepts. Thread-safe.
 */
final class Broadcaster {

  /**
   * For this many recent transactions, the broadcaster remembers which endpoints have responded
   * ([G-4]). That is more transactions than can be pending at once.
   */
  private static final int REMEMBERED_MAX = 128;

  /**
   * The maximum number of concurrent background transmissions to one endpoint. Further ones are
   * dropped ([G-4]).
   */
  private static final int BACKGROUND_MAX = 8;

  private final RpcPool pool;
  private final SequencedMap<Hash32, Set<EndpointState>> responded = new LinkedHashMap<>();
  private final Map<EndpointState, Semaphore> background = new ConcurrentHashMap<>();

  /**
   * The combined result of offering a transaction to the endpoints.
   *
   * @param response the response that the caller should act on
   * @param isPooled whether any endpoint accepted the transaction
   */
  record Outcome(RpcResponse response, boolean isPooled) {}

  Broadcaster(RpcPool pool) {
    this.pool = pool;
  }

  /**
   * Offers a transaction to the endpoints in turn until one accepts it, and to the rest in the
   * background.
   *
   * @param isStrict if set, waits for all healthy endpoints, and reports a refusal because of fee,
   *     size or type even if another endpoint accepted the transaction. A stalled {@link
   *     NonceQueue} sets this, because acceptance by one endpoint has not been enough to get its
   *     transactions mined
   * @throws ChainUnavailableException if no endpoint responded
   */
  Outcome offer(SenderAccount.Signed signed, boolean isStrict) throws ChainUnavailableException {
    Map<EndpointState, RpcResponse> responses = new LinkedHashMap<>();
    List<EndpointState> later = new ArrayList<>(pool.candidates());
    RpcResponse _ =
        pool.collect(
            "the response to eth_sendRawTransaction",
            endpoint -> send(endpoint, signed),
            new RpcPool.Collector<RpcResponse, RpcResponse>() {
              @Override
              public Optional<RpcResponse> add(EndpointState endpoint, RpcResponse response) {
                onResponse(signed, endpoint);
                responses.put(endpoint, response);
                return Optional.of(response).filter(it -> !isStrict && isAccepted(it));
              }

              @Override
              public Optional<RpcResponse> conclude() {
                return responses.values().stream().findFirst();
              }
            });
    later.removeAll(responses.keySet());
    later.forEach(endpoint -> offerInBackground(endpoint, signed));
    return outcome(responses, isStrict);
  }

  /**
   * Offers a pending transaction to the healthy endpoints that have not responded to it yet.
   * Returns whether any of them accepts it, in which case the caller should wait longer before a
   * fee bump.
   */
  boolean offerToRemaining(SenderAccount.Signed signed) {
    boolean isAccepted = false;
    for (EndpointState endpoint : pool.candidates()) {
      if (endpoint.servesReads() && !hasResponded(signed, endpoint)) {
        isAccepted |= offerTo(endpoint, signed);
      }
    }
    return isAccepted;
  }

  private void offerInBackground(EndpointState endpoint, SenderAccount.Signed signed) {
    Semaphore slots = background.computeIfAbsent(endpoint, _ -> new Semaphore(BACKGROUND_MAX));
    if (slots.tryAcquire()) {
      pool.inBackground(() -> {
        try {
          boolean _ = offerTo(endpoint, signed);
        } finally {
          slots.release();
        }
      });
    }
  }

  private boolean offerTo(EndpointState endpoint, SenderAccount.Signed signed) {
    try {
      boolean isAccepted = isAccepted(endpoint.read(rpc -> send(rpc, signed)));
      if (isAccepted) {
        // Only acceptance is recorded, so an endpoint that refuses gets the transaction again
        // later. It may have refused only because it had not seen the preceding nonce yet.
        onResponse(signed, endpoint);
      }
      return isAccepted;
    } catch (EndpointFaultException fault) {
      endpoint.checkSoon();
      return false;
    }
  }

  private static Outcome outcome(Map<EndpointState, RpcResponse> responses, boolean isStrict) {
    Optional<RpcResponse> accepted =
        responses.values().stream().filter(Broadcaster::isAccepted).findFirst();
    if (accepted.isEmpty()) {
      RpcResponse mostSpecific =
          responses.values().stream()
              .min(Comparator.comparingInt(response -> rank(SendVerdict.of(response))))
              .orElseThrow();
      return new Outcome(mostSpecific, false);
    }
    responses.forEach((endpoint, response) -> {
      SendVerdict verdict = SendVerdict.of(response);
      if (verdict.isRejection() || verdict == SendVerdict.UNKNOWN) {
        endpoint.onRefusal(response.toString());
      }
    });
    Optional<RpcResponse> correctableRefusal =
        responses.values().stream()
            .filter(it -> isStrict && isCorrectable(SendVerdict.of(it)))
            .findFirst();
    return new Outcome(correctableRefusal.orElseGet(accepted::get), true);
  }

  /**
   * Ranks a refusal, to choose which one to report when all endpoints refuse. The lowest rank wins:
   * refusals that another fee, size or type can overcome come first, and unrecognized ones last.
   */
  private static int rank(SendVerdict verdict) {
    if (verdict == SendVerdict.OUTBID || isCorrectable(verdict)) {
      return 0;
    }
    return verdict == SendVerdict.UNKNOWN ? 2 : 1;
  }

  private static boolean isCorrectable(SendVerdict verdict) {
    return verdict.isRejection() && verdict != SendVerdict.CANNOT_PAY;
  }

  private static boolean isAccepted(RpcResponse response) {
    return SendVerdict.of(response) == SendVerdict.ACCEPTED;
  }

  private synchronized void onResponse(SenderAccount.Signed signed, EndpointState endpoint) {
    responded.computeIfAbsent(signed.hash(), _ -> new HashSet<>()).add(endpoint);
    if (responded.size() > REMEMBERED_MAX) {
      responded.pollFirstEntry();
    }
  }

  private synchronized boolean hasResponded(SenderAccount.Signed signed, EndpointState endpoint) {
    return responded.getOrDefault(signed.hash(), Set.of()).contains(endpoint);
  }

  /**
   * Sends a raw transaction. If the request is refused as a whole, for example with HTTP status
   * 502, the transaction is looked up by hash, because a gateway may have forwarded it
   * nevertheless.
   */
  private static RpcResponse send(RpcEndpoint endpoint, SenderAccount.Signed signed)
      throws EndpointFaultException {
    try {
      return endpoint.send(new RpcCall("eth_sendRawTransaction", List.of(signed.raw())));
    } catch (EndpointFaultException.Refused gatewayError) {
      RpcResponse known = endpoint.send(TransactionReader.transactionCall(signed.hash()));
      if (known instanceof RpcResponse.Result result && result.value().isObject()) {
        return known;
      }
      throw gatewayError;
    }
  }
}
