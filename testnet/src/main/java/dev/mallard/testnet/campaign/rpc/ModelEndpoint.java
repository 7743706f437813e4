package dev.mallard.testnet.campaign.rpc;

import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.stake.Hash32;
import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.chain.ModelTransaction;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Fault.Mode;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import dev.mallard.testnet.campaign.schedule.Schedule;
import dev.mallard.testnet.sim.chain.SeededRandom;
import dev.mallard.testnet.sim.time.Fibers;
import dev.mallard.testnet.sim.time.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One RPC endpoint of one validator. It serves JSON-RPC over a connection that takes virtual time
 * and may fail.
 */
public final class ModelEndpoint {

  private static final JsonMapper JSON = new JsonMapper();
  private static final int EMPTY_LOGS_PERCENT = 10;
  private static final int SLOW_MILLIS_MAX = 1_500;

  /** One in this many randomly failing requests ends in a timeout. The others fail immediately. */
  private static final int FAILURES_PER_TIMEOUT = 40;

  private final ModelChain chain;
  private final Schedule.Endpoint limits;
  private final List<Fault> faults;
  private final int sender;
  private final Timeline time;
  private final Fibers fibers;
  private final SplittableRandom random;
  private final FalseChains falseChains;
  private final PoolMethods pool;
  private Consumer<ModelTransaction> onOffer = transaction -> {};
  private Consumer<String> trace = line -> {};
  private long requests;

  /** Creates the endpoint at the given position in a validator's list of URLs. */
  public ModelEndpoint(
      Schedule schedule,
      int side,
      int node,
      int position,
      ModelChain chain,
      Timeline time,
      Fibers fibers) {
    this.chain = chain;
    this.limits = chain.spec().nodes().get(node).endpoints().get(position);
    this.faults =
        schedule.faults().stream()
            .filter(it -> it.part().isOfEndpoint() && it.side() == side)
            .filter(it -> it.node() == node && it.endpoint() == position)
            .toList();
    this.sender = node;
    this.time = time;
    this.fibers = fibers;
    this.random =
        new SplittableRandom(
            SeededRandom.mix(schedule.seed()) + 100L * side + 10L * node + position + 2);
    this.falseChains = new FalseChains(chain);
    this.pool = new PoolMethods(chain, time, node);
  }

  /**
   * Sets the listener for each transaction that the node tries to send to this endpoint, even if
   * the request then fails.
   */
  public void onOffer(Consumer<ModelTransaction> listener) {
    onOffer = listener;
  }

  /** Sets the listener that receives a trace line with the response to each transaction. */
  public void onTrace(Consumer<String> listener) {
    trace = listener;
  }

  /** Returns all scheduled faults of this endpoint, including inactive ones. */
  public List<Fault> faults() {
    return faults;
  }

  /** Returns the number of HTTP requests received so far. */
  public long requests() {
    return requests;
  }

  /**
   * Serves a JSON-RPC request or batch, and blocks the caller in virtual time until the response.
   */
  public byte[] post(byte[] body, Duration timeout) throws IOException {
    requests++;
    JsonNode request = JSON.readTree(body);
    if (request.path("method").asString("").equals("eth_sendRawTransaction")) {
      onOffer.accept(transaction(request.get("params")));
    }
    fibers.sleep(limits.latencyMillis() + (long) random.nextInt(limits.latencyMillis()));
    List<Fault> active = new ArrayList<>();
    boolean isNoisy = false;
    for (Fault fault : faults) {
      long earliest = fault.part() == Part.PRUNING ? 0 : time.now();
      if (fault.overlaps(earliest, time.now())) {
        isNoisy |= fault.part() == Part.NOISE;
        if (random.nextInt(100) < fault.percent()) {
          active.add(fault);
        }
      }
    }
    EndpointView view = new EndpointView(chain, falseChains, active, time.now());
    int noise =
        view.fault(Part.NOISE, Mode.ERROR).isPresent() ? random.nextInt(FAILURES_PER_TIMEOUT) : -1;
    connect(view, noise, timeout);
    if (request.size() > limits.batchCallsMax() && request.isArray()) {
      throw new HttpStatusException(413, "", "");
    }
    List<Object> responses = new ArrayList<>();
    for (JsonNode call : request.isArray() ? request : List.of(request)) {
      boolean isFailed = noise % 4 == 1 && (responses.isEmpty() || random.nextBoolean());
      responses.add(respond(view, call, isFailed, isNoisy));
    }
    byte[] response = JSON.writeValueAsBytes(request.isArray() ? responses : responses.getFirst());
    boolean isTruncated = noise % 4 == 2 || view.variant(Part.TRANSPORT, 2) == 0;
    if (view.fault(Part.TRANSPORT, Mode.LAG).isPresent()) {
      fibers.sleep(random.nextInt(SLOW_MILLIS_MAX));
    }
    return isTruncated ? Arrays.copyOf(response, response.length / 2) : response;
  }

  private void connect(EndpointView view, int noise, Duration timeout) throws IOException {
    if (noise == 0 || view.fault(Part.TRANSPORT, Mode.STALL).isPresent()) {
      fibers.sleep(timeout.toMillis());
      throw new IOException("unreachable: no complete answer");
    }
    if (noise % 4 == 3 || view.fault(Part.TRANSPORT, Mode.ERROR).isPresent()) {
      throw new IOException("unreachable: connection reset");
    }
    if (noise % 4 == 0) {
      throw new HttpStatusException(503, "", "busy");
    }
    if (view.variant(Part.TRANSPORT, 2) == 1) {
      throw new HttpStatusException(429, "5", "slow down");
    }
  }

  private Object respond(EndpointView view, JsonNode call, boolean isFailed, boolean isNoisy) {
    Map<String, @Nullable Object> response = new LinkedHashMap<>();
    response.put("id", call.get("id").intValue());
    String method = call.get("method").stringValue();
    try {
      if (isFailed) {
        throw new RpcError("upstream failure");
      }
      boolean isEmptied =
          isNoisy && method.equals("eth_getLogs") && random.nextInt(100) < EMPTY_LOGS_PERCENT;
      response.put("result", isEmptied ? List.of() : serve(view, method, call.get("params")));
    } catch (RpcError error) {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("code", -32_000);
      fields.put("message", String.valueOf(error.getMessage()));
      fields.put("data", error.data);
      response.put("error", fields);
    }
    if (method.equals("eth_sendRawTransaction")) {
      ModelTransaction sent = transaction(call.get("params"));
      String entries = sent.delivery().map(it -> it.first() + ".." + it.last()).orElse("none");
      trace.accept(
          String.format(
              Locale.ROOT,
              "nonce %d, entries %s, gas %d, fee %d: %s",
              sent.nonce(),
              entries,
              sent.gas(),
              sent.fee(),
              response.getOrDefault("error", "accepted")));
    }
    return response;
  }

  private @Nullable Object serve(EndpointView view, String method, JsonNode params)
      throws RpcError {
    if (view.lacksStateFor(method, params)) {
      return view.retention().withoutState(method);
    }
    return switch (method) {
      case "eth_sendRawTransaction" -> pool.send(view, transaction(params));
      case "eth_getTransactionCount" -> pool.nonce(view, params.get(1));
      case "eth_getTransactionByHash", "eth_getTransactionReceipt" ->
          pool.lookUp(
              view, Hash32.fromHex(params.get(0).stringValue()), method.endsWith("Receipt"));
      default -> ReadMethods.serve(view, method, params, limits.logRangeMax());
    };
  }

  private ModelTransaction transaction(JsonNode params) {
    return ModelTransaction.decode(params.get(0).stringValue(), sender);
  }
}
