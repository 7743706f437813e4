package dev.mallard.testnet.campaign.rpc;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.stake.Hash32;
import dev.mallard.testnet.campaign.chain.ModelBlock;
import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.chain.ModelState;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Fault.Mode;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The chain as an endpoint shows it to one request, given the faults that affect that request. */
final class EndpointView {

  private static final int FAR_AHEAD = 1_000;

  private final ModelChain chain;
  private final FalseChains falseChains;
  private final List<Fault> faults;
  private final long nowMillis;
  private final Retention retention;
  private final Optional<Fault> forgery;
  private final boolean isForeign;
  private final long latest;
  private final long finalized;

  EndpointView(ModelChain chain, FalseChains falseChains, List<Fault> faults, long nowMillis) {
    this.chain = chain;
    this.falseChains = falseChains;
    this.faults = faults;
    this.nowMillis = nowMillis;
    this.retention = new Retention(chain, faults);
    this.forgery = faults.stream().filter(fault -> fault.part() == Part.FORGERY).findFirst();
    this.isForeign =
        faults.stream().anyMatch(fault -> fault.part() == Part.NETWORK)
            || variant(Part.CHAIN_ID, 3) > 0;
    long lead = isForeign ? FalseChains.FOREIGN_LEAD : 0;
    ModelChain.Heights heads = chain.heightsAt(asOf(Part.HEAD));
    this.latest = lead + heads.latest();
    boolean claimsEarly = forgery.filter(fault -> fault.variant(3) == 0).isPresent();
    this.finalized =
        claimsEarly
            ? latest
            : lead + Math.min(heads.finalized(), chain.heightsAt(asOf(Part.FINALITY)).finalized());
  }

  /**
   * Returns the virtual time, in milliseconds, whose chain state the endpoint serves for the given
   * kind of data. It is now, unless a lag or stall fault keeps that data out of date.
   */
  private long asOf(Part part) {
    long millis = retention.syncedUntil(nowMillis);
    for (Fault fault : faults) {
      if (fault.is(part, Mode.LAG)) {
        millis = Math.min(millis, Math.max(fault.fromMillis(), nowMillis - fault.amount()));
      } else if (fault.is(part, Mode.STALL)) {
        millis = Math.min(millis, fault.fromMillis());
      }
    }
    return millis;
  }

  Optional<Fault> fault(Part part, Mode mode) {
    return faults.stream().filter(fault -> fault.is(part, mode)).findFirst();
  }

  /**
   * If a {@code WRONG} fault affects the given part of this request, returns which of the caller's
   * {@code count} kinds of corruption to apply, counted from 0. Otherwise returns -1.
   */
  int variant(Part part, int count) {
    return fault(part, Mode.WRONG).map(fault -> fault.variant(count)).orElse(-1);
  }

  void requireWorking(Part part) throws RpcError {
    Optional<Fault> fault = fault(part, Mode.ERROR);
    if (fault.isPresent()) {
      throw new RpcError(fault.get().variant(2) == 0 ? "internal error" : "data is not available");
    }
  }

  ModelChain chain() {
    return chain;
  }

  Retention retention() {
    return retention;
  }

  /** Returns whether a request reads the state of a block for which the endpoint has none. */
  boolean lacksStateFor(String method, JsonNode params) {
    int position =
        switch (method) {
          case "eth_call",
              "eth_estimateGas",
              "eth_getCode",
              "eth_getBalance",
              "eth_getTransactionCount" ->
              1;
          case "eth_getStorageAt" -> 2;
          default -> -1;
        };
    return position >= 0
        && block(params.get(position))
            .filter(block -> retention.lacksState(block.number(), latest))
            .isPresent();
  }

  boolean isForeign() {
    return isForeign;
  }

  long latestNumber() {
    return latest;
  }

  /**
   * Returns the number of the newest block for which the endpoint has the given kind of data, such
   * as logs or state.
   */
  long heightOf(Part part) {
    return isForeign ? latest : Math.min(latest, chain.heightsAt(asOf(part)).latest());
  }

  Optional<ModelBlock> block(long number) {
    if (number < 0 || number > latest) {
      return Optional.empty();
    }
    if (isForeign) {
      return Optional.of(falseChains.foreign(number));
    }
    return Optional.of(
        forgery.isPresent()
            ? falseChains.forged(forgery.get(), number)
            : chain.blockAsOf(asOf(Part.HEAD), number));
  }

  /**
   * Resolves a JSON-RPC block parameter: a tag, a number, a hash, or an object with a {@code
   * blockHash}.
   */
  Optional<ModelBlock> block(JsonNode name) {
    String text = (name.isObject() ? name.get("blockHash") : name).stringValue();
    if (text.length() > 2 * Hash32.HASH_BYTES) {
      Hash32 hash = Hash32.fromHex(text);
      return block(ModelBlock.numberOf(hash)).filter(it -> it.head().ref().hash().equals(hash));
    }
    return switch (text) {
      case "latest", "pending" -> block(latest);
      case "finalized" -> block(finalized);
      default -> block(Long.decode(text));
    };
  }

  /**
   * Returns a block's header. A {@code WRONG} fault of {@code HEAD} corrupts or withholds the
   * header of {@code latest}, and one of {@code FINALITY} does so for {@code finalized}.
   */
  Optional<BlockHead> header(JsonNode name) throws RpcError {
    requireWorking(Part.HEAD);
    String tag = name.stringValue();
    if (tag.equals("finalized")) {
      requireWorking(Part.FINALITY);
    }
    int wrong =
        switch (tag) {
          case "latest" -> variant(Part.HEAD, 3);
          case "finalized" -> variant(Part.FINALITY, 3);
          default -> -1;
        };
    return block(name)
        .filter(block -> !retention.lacksBlock(block.number()))
        .map(ModelBlock::head)
        .filter(head -> wrong != 2)
        .map(head -> {
          long number = head.ref().number() + (wrong == 1 ? FAR_AHEAD : 0);
          BlockRef ref = wrong < 0 ? head.ref() : new BlockRef(number, ModelBlock.hash(number, -1));
          return new BlockHead(ref, head.parentHash(), head.timestampSeconds());
        });
  }

  /**
   * Returns the contract state at a block. A lag or stall fault silently gives the state of an
   * earlier block, and a {@code WRONG} fault gives false state.
   */
  ModelState state(JsonNode name) throws RpcError {
    requireWorking(Part.STATE);
    long number = block(name).orElseThrow(() -> new RpcError("header not found")).number();
    ModelState state = block(Math.min(number, heightOf(Part.STATE))).orElseThrow().state();
    ModelState.Inbox inbox = state.inbox();
    Hash32 garbage = ModelBlock.hash(state.sent(), inbox.count());
    return switch (variant(Part.STATE, 4)) {
      case 0 -> ModelState.empty(state.nonces().size());
      case 1 ->
          new ModelState(
              state.sent() + 2,
              garbage,
              0,
              new ModelState.Inbox(inbox.count() + 2, inbox.sequence() + 2, garbage),
              state.nonces().stream().map(nonce -> nonce + 3).toList());
      case 2 ->
          new ModelState(
              state.sent(),
              garbage,
              state.unpaid(),
              new ModelState.Inbox(inbox.count(), inbox.sequence(), garbage),
              state.nonces());
      case 3 -> block(latest).orElseThrow().state(); // The endpoint ignores the requested block.
      default -> state;
    };
  }

  /**
   * The blocks and state that an endpoint lacks because of {@code PRUNING} and {@code HISTORY}
   * faults, and its responses about them. An even fault variant responds as geth does, and an odd
   * one as Besu does.
   *
   * @param faults the faults that affect one request
   */
  record Retention(ModelChain chain, List<Fault> faults) {

    /** The number of states that a pruning endpoint keeps. geth keeps 128, and Besu 512. */
    private static final int STATES_KEPT = 64;

    private Optional<Fault> fault(Part part) {
      return faults.stream().filter(fault -> fault.part() == part).findFirst();
    }

    private static boolean isBesu(Fault fault) {
      return fault.variant(2) == 1;
    }

    private static boolean losesNewest(Fault fault) {
      return fault.mode() == Mode.LAG || fault.mode() == Mode.STALL;
    }

    /**
     * Returns the time up to which the endpoint has synced. After losing its newest blocks, it
     * catches up at an even pace until the fault ends.
     */
    long syncedUntil(long nowMillis) {
      return fault(Part.HISTORY)
          .filter(Retention::losesNewest)
          .map(fault ->
              nowMillis
                  - fault.amount()
                      * (fault.untilMillis() - nowMillis)
                      / (fault.untilMillis() - fault.fromMillis()))
          .orElse(nowMillis);
    }

    /** Returns whether the endpoint lacks a block, as after a new sync from a snapshot. */
    boolean lacksBlock(long number) {
      return fault(Part.HISTORY)
          .filter(fault -> !losesNewest(fault))
          .filter(
              fault -> number < chain.heightsAt(fault.fromMillis() - fault.amount()).finalized())
          .isPresent();
    }

    /** Returns whether a log query skips a block, as Besu's does. geth's fails instead. */
    boolean skipsLogs(long number) throws RpcError {
      if (lacksBlock(number) && fault(Part.HISTORY).filter(Retention::isBesu).isEmpty()) {
        throw new RpcError("pruned history unavailable");
      }
      return lacksBlock(number);
    }

    boolean lacksState(long number, long latest) {
      return lacksBlock(number)
          || (fault(Part.PRUNING).isPresent() && number < latest - STATES_KEPT);
    }

    /** Returns the result of a method that reads state which the endpoint lacks. */
    @Nullable Object withoutState(String method) throws RpcError {
      if (fault(Part.PRUNING).or(() -> fault(Part.HISTORY)).filter(Retention::isBesu).isEmpty()) {
        throw new RpcError("missing trie node");
      }
      return switch (method) {
        case "eth_getTransactionCount" -> "0x0";
        case "eth_call", "eth_estimateGas" -> throw new RpcError("Internal error");
        default -> null;
      };
    }
  }
}
