package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.evm.internal.read.FinalizedAnchor.Block;
import dev.mallard.chain.evm.internal.read.FinalizedAnchor.Proof;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The heads of one endpoint, checked against each other and against the anchor, which is the newest
 * finalized block that this node knows ({@link FinalizedAnchor}).
 *
 * @param anchor the endpoint's finalized head, which becomes the anchor if these heads are chosen
 * @param extras the responses to the caller's own calls, which were sent in one batch with the
 *     request for the heads
 */
record HeadView(
    RpcEndpoint endpoint,
    ChainHeads heads,
    Block anchor,
    boolean isAvalanche,
    List<RpcResponse> extras) {

  /** A block more than this many blocks behind the finalized head may have been pruned. */
  private static final int PRUNABLE_DEPTH = 1_024;

  /**
   * How many times {@link #requireStillFinal} requests the finalized head. It needs several
   * attempts, because a load balancer may pick a backend that lags.
   */
  private static final int FINALITY_ATTEMPTS = 3;

  /**
   * The blocks that this node already knows, against which an endpoint's heads are checked.
   *
   * @param anchor the newest known finalized block, which the endpoint's chain must contain
   * @param latest the newest block of the previous poll
   * @param isForkSuspected whether a reorg of a finalized block is suspected; if an endpoint then
   *     fails to serve the header of {@code anchor}, only its child can confirm it
   */
  record Known(Optional<Block> anchor, Optional<BlockRef> latest, boolean isForkSuspected) {}

  /**
   * Reads and checks an endpoint's heads. This takes one request if each head is the corresponding
   * block in {@code known} or its child, and otherwise normally two.
   *
   * @param newest the endpoint's response for its latest block, if it has just been read
   * @param isFinalityInstant whether that block is also the finalized one
   */
  static HeadView read(
      RpcEndpoint endpoint,
      Known known,
      FinalityProof proof,
      List<RpcCall> extras,
      Optional<RpcResponse> newest,
      boolean isFinalityInstant)
      throws EndpointFaultException {
    Optional<Block> named = known.anchor().filter(block -> block.proof() == Proof.NAMED);
    List<RpcCall> calls = new ArrayList<>();
    Optional<RpcResponse> newestFinal = newest.filter(_ -> isFinalityInstant);
    if (newestFinal.isEmpty()) {
      calls.add(RpcCall.block("finalized"));
    }
    if (newest.isEmpty()) {
      calls.add(RpcCall.block("latest"));
    }
    named.ifPresent(block -> calls.add(RpcCall.block(block.ref().number())));
    calls.addAll(extras);
    List<RpcResponse> responses = new ArrayList<>(endpoint.send(calls));
    newestFinal.ifPresent(responses::addFirst);
    newest.ifPresent(response -> responses.add(1, response));
    BlockHead latest = BlockReader.head(responses.get(1), "latest");
    BlockHead finalized =
        BlockReader.head(
            responses.getFirst(), "finalized (the chain may have no finalized block yet)");
    if (newest.isPresent()
        && finalized.ref().number() >= latest.ref().number()
        && !finalized.equals(latest)) {
      return read(endpoint, known, proof, extras, Optional.empty(), false); // A newer block exists.
    }
    requireOrder(finalized.ref(), latest.ref(), known.anchor());
    requireProven(finalized, proof);

    Optional<BlockRef> before = known.anchor().map(Block::ref);
    Block next = new Block(finalized.ref(), Proof.SERVED);
    if (!isSameOrChild(finalized, before) || !isSameOrChild(latest, known.latest())) {
      requireByNumber(endpoint, finalized, latest, known);
    } else if (!before.equals(Optional.of(finalized.ref()))) {
      next = new Block(finalized.ref(), Proof.NAMED, before);
    } else if (named.isPresent()) {
      requireSame(finalized, responses.get(2));
    }
    return new HeadView(
        endpoint,
        new ChainHeads(latest, finalized),
        next,
        BlockReader.isAvalanche(responses.get(1).object("block latest")),
        responses.subList(responses.size() - extras.size(), responses.size()));
  }

  private static void requireOrder(BlockRef finalized, BlockRef latest, Optional<Block> anchor)
      throws EndpointFaultException {
    if (finalized.number() > latest.number()) {
      throw new EndpointFaultException.Suspect(
          "finalized block " + finalized + " is ahead of the newest block " + latest);
    }
    if (anchor.isPresent() && finalized.number() < anchor.get().ref().number()) {
      throw new EndpointFaultException.Behind(
          "stale: its finalized head "
              + finalized
              + " is behind "
              + anchor.get().ref()
              + ", which was seen already");
    }
  }

  private static void requireProven(BlockHead finalized, FinalityProof proof)
      throws EndpointFaultException {
    Optional<String> objection;
    try {
      objection = proof.objection(finalized);
    } catch (ChainUnavailableException e) {
      // A finality proof may become available shortly after its block.
      throw new EndpointFaultException.BlockUnknown(String.valueOf(e.getMessage()));
    }
    if (objection.isPresent()) {
      throw new EndpointFaultException.Suspect(objection.get());
    }
  }

  private static boolean isSameOrChild(BlockHead head, Optional<BlockRef> before) {
    BlockRef parent = new BlockRef(Math.max(0, head.ref().number() - 1), head.parentHash());
    return before.filter(ref -> ref.equals(head.ref()) || ref.equals(parent)).isPresent();
  }

  /**
   * Requests both heads again by block number, and fails if they differ from those returned for the
   * tags {@code finalized} and {@code latest}. Also fails if the endpoint's chain lacks the newest
   * finalized block that this node knows, unless that block may be pruned or its recorded hash
   * garbled.
   */
  private static void requireByNumber(
      RpcEndpoint endpoint, BlockHead finalized, BlockHead latest, Known known)
      throws EndpointFaultException {
    Optional<Block> anchor = known.anchor();
    List<Long> numbers =
        Stream.concat(Stream.of(finalized.ref(), latest.ref()), anchor.map(Block::ref).stream())
            .map(BlockRef::number)
            .distinct()
            .toList();
    List<RpcResponse> headers =
        endpoint.sendCheckingChainId(numbers.stream().map(n -> RpcCall.block(n)).toList());

    requireSame(finalized, headers.getFirst());
    requireSame(latest, headers.get(numbers.indexOf(latest.ref().number())));
    if (anchor.isEmpty()) {
      return;
    }
    BlockRef expected = anchor.get().ref();
    RpcResponse header = headers.get(numbers.indexOf(expected.number()));
    boolean mayBePruned =
        anchor.get().proof() == Proof.STORED
            || anchor.get().proof() == Proof.OUTDATED
            || finalized.ref().number() - expected.number() > PRUNABLE_DEPTH;
    if (!OutboxHistory.isRetained(header) && mayBePruned && !known.isForkSuspected()) {
      return; // Outbox reads still detect a different chain by its accumulator ([CATCH-2]).
    }
    if (!OutboxHistory.isRetained(header) && isParentOfNext(endpoint, expected, finalized)) {
      return;
    }
    BlockHead found = BlockReader.head(header, expected.number());
    BlockRef parent = new BlockRef(Math.max(0, expected.number() - 1), found.parentHash());
    if (!found.ref().equals(expected) && !anchor.get().parent().equals(Optional.of(parent))) {
      throw anchor.get().parent().isPresent()
          ? FinalityCheck.classifyMismatch(endpoint, anchor.get().parent().get(), parent)
          : FinalityCheck.classifyMismatch(endpoint, expected, found.ref());
    }
  }

  /**
   * Returns whether the endpoint's finalized block at the next height names {@code block} as its
   * parent. This confirms a block whose own header the endpoint lacks, as on a chain that has
   * restarted from its exported state and has no earlier headers.
   */
  private static boolean isParentOfNext(RpcEndpoint endpoint, BlockRef block, BlockHead finalized)
      throws EndpointFaultException {
    long next = block.number() + 1;
    if (next > finalized.ref().number()) {
      return false;
    }
    RpcResponse child = endpoint.send(RpcCall.block(next));
    return OutboxHistory.isRetained(child)
        && BlockReader.head(child, next).parentHash().equals(block.hash());
  }

  private static void requireSame(BlockHead byTag, RpcResponse byNumber)
      throws EndpointFaultException {
    BlockRef again = BlockReader.head(byNumber, byTag.ref().number()).ref();
    if (!again.equals(byTag.ref())) {
      throw new EndpointFaultException.Suspect(
          "gave inconsistent responses for its head: " + byTag.ref() + ", then " + again);
    }
  }

  /**
   * Requests the finalized head a second time, and fails unless the endpoint reports the same block
   * as before, or a later block of the same chain.
   */
  void requireStillFinal() throws EndpointFaultException {
    for (int attempt = 0; attempt < FINALITY_ATTEMPTS; attempt++) {
      RpcResponse response = endpoint.send(RpcCall.block("finalized"));
      long again = BlockReader.head(response, "finalized").ref().number();
      if (again >= finalizedNumber()) {
        requireSame(
            heads.finalized(),
            again == finalizedNumber()
                ? response
                : endpoint.send(RpcCall.block(finalizedNumber())));
        return;
      }
    }
    throw new EndpointFaultException.BlockUnknown(
        "it reported " + heads.finalized().ref() + " as finalized, and then only older blocks");
  }

  HeadView withExtras(List<RpcResponse> responses) {
    return new HeadView(endpoint, heads, anchor, isAvalanche, responses);
  }

  long latestNumber() {
    return heads.latest().ref().number();
  }

  long finalizedNumber() {
    return heads.finalized().ref().number();
  }
}
