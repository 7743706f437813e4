package dev.mallard.chain.evm;

import dev.mallard.chain.BlockRef;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Reads the state and the {@code Sent} logs of one Outbox stream from one endpoint. */
record OutboxLogs(RpcEndpoint endpoint, BridgeAddress outbox, StreamId stream) {
  /**
   * The maximum number of log queries in one backward search. With the default range they cover
   * half a million blocks.
   */
  private static final int RANGES_BACK_MAX = 256;

  /** A stream's entry count and accumulator in the Outbox at one block. */
  record Tally(long count, Hash32 acc) {}

  RpcCall tallyCall(BlockRef at) {
    return RpcCall.view(outbox, BridgeAbi.stream(stream.destination()), at);
  }

  Tally tally(RpcAnswer answer) throws EndpointFaultException {
    return tally(answer, outbox);
  }

  /**
   * Parses the response to a call of {@code Outbox.stream}. The address is used only in error
   * messages.
   */
  static Tally tally(RpcAnswer answer, BridgeAddress outbox) throws EndpointFaultException {
    AbiReader words =
        answer.abi(
            "the Outbox' state",
            outbox + ": check the Outbox' address, or wait for its deployment");
    return new Tally(words.number(0), words.hash(1));
  }

  /**
   * Returns the stream's state at each block, or empty for a block whose state the endpoint no
   * longer has. Pruned nodes keep the state of only a few blocks.
   */
  List<Optional<Tally>> talliesWhereKept(List<BlockRef> blocks) throws EndpointFaultException {
    List<Optional<Tally>> tallies = new ArrayList<>(blocks.size());
    for (RpcAnswer answer : endpoint.ask(blocks.stream().map(this::tallyCall).toList())) {
      tallies.add(
          answer instanceof RpcAnswer.Result ? Optional.of(tally(answer)) : Optional.empty());
    }
    return tallies;
  }

  /**
   * Returns the entries of the index range that the given blocks hold, as one list per block. The
   * logs are requested by block hash.
   */
  List<List<SentLog>> sentIn(List<BlockRef> blocks, Wanted wanted) throws EndpointFaultException {
    List<Object> topics = topics(wanted);
    List<RpcAnswer> answers =
        endpoint.ask(blocks.stream().map(b -> RpcCall.logs(outbox, topics, b)).toList());
    List<List<SentLog>> sent = new ArrayList<>(blocks.size());
    for (int i = 0; i < blocks.size(); i++) {
      List<SentLog> inBlock = new ArrayList<>();
      for (LogRecord log : read(answers.get(i))) {
        if (!log.block().equals(blocks.get(i))) {
          throw new EndpointFaultException.Suspect(
              "asked for logs of block " + blocks.get(i) + ", got some of " + log.block());
        }
        inBlock.add(SentLog.read(log));
      }
      sent.add(inBlock);
    }
    return sent;
  }

  /**
   * An inclusive range of entry indexes to request. The index is a log topic, so the caller
   * controls the size of a response, however many entries the blocks hold.
   */
  record Wanted(long first, long last) {}

  /**
   * Returns the blocks in {@code from..to} that hold entries of the index range. The result is
   * unverified, and serves only to find the blocks. The search stops as soon as the last entry is
   * found.
   *
   * @param blocksMax the maximum number of blocks to return
   */
  List<Located> locate(long from, long to, Wanted wanted, int blocksMax)
      throws EndpointFaultException {
    List<Located> found = new ArrayList<>();
    long next = from;
    while (next <= to && found.size() < blocksMax && !isComplete(found, wanted)) {
      LogReader.Page<LogRecord> page = endpoint.logs().oldest(next, to, query(wanted));
      locateInto(found, page);
      next = page.to() + 1;
    }
    return found.subList(0, Math.min(blocksMax, found.size()));
  }

  /**
   * Returns whether an entry's log is in the last {@code blocks} blocks up to {@code to}. Only as
   * many of them are searched as one query covers.
   */
  boolean isInNewest(long index, long to, int blocks) throws EndpointFaultException {
    LogReader.Query<LogRecord> query = query(new Wanted(index, index));
    return !endpoint.logs().newest(Math.max(0, to - blocks + 1), to, query).logs().isEmpty();
  }

  private static boolean isComplete(List<Located> found, Wanted wanted) {
    return !found.isEmpty() && found.getLast().lastIndex() >= wanted.last();
  }

  /** A block that holds requested entries, and the index of the last such entry in it. */
  record Located(long block, long lastIndex) {}

  private LogReader.Query<LogRecord> query(Wanted wanted) {
    return (from, to) -> read(endpoint.ask(RpcCall.logs(outbox, topics(wanted), from, to)));
  }

  private static void locateInto(List<Located> found, LogReader.Page<LogRecord> page)
      throws EndpointFaultException {
    for (LogRecord log : page.logs()) {
      long block = log.block().number();
      if (block < page.from() || block > page.to()) {
        throw new EndpointFaultException.Suspect(
            "asked for logs of blocks "
                + page.from()
                + ".."
                + page.to()
                + ", got some of "
                + block);
      }
      if (!found.isEmpty() && found.getLast().block() == block) {
        found.removeLast();
      }
      found.add(new Located(block, log.entryIndex()));
    }
  }

  /**
   * Returns all entries of the index range, searching backwards from a block. Returns an empty list
   * if {@link #RANGES_BACK_MAX} queries do not reach the first of them.
   */
  List<SentLog> sentBefore(long block, Wanted wanted) throws EndpointFaultException {
    Deque<SentLog> sent = new ArrayDeque<>();
    long to = block;
    long last = wanted.last();
    for (int ranges = 0; last >= wanted.first(); ranges++) {
      if (ranges == RANGES_BACK_MAX) {
        return List.of();
      }
      if (to < 0) {
        throw new EndpointFaultException.Suspect(
            "logs are missing: entry " + last + " of stream " + stream + " is in no block");
      }
      LogReader.Page<LogRecord> page =
          endpoint.logs().newest(0, to, query(new Wanted(wanted.first(), last)));
      for (LogRecord log : page.logs().reversed()) {
        SentLog one = SentLog.read(log);
        if (one.entry().index() != last) {
          throw new EndpointFaultException.Suspect(
              "logs are missing: found entry "
                  + one.entry().index()
                  + " where "
                  + last
                  + " must be");
        }
        sent.addFirst(one);
        last--;
      }
      to = page.from() - 1;
    }
    return List.copyOf(sent);
  }

  private List<LogRecord> read(RpcAnswer answer) throws EndpointFaultException {
    return LogRecord.read(
        answer, outbox, List.of(BridgeAbi.SENT), BridgeAbi.topic(stream.destination()));
  }

  private List<Object> topics(Wanted wanted) {
    return List.of(
        BridgeAbi.SENT.toHex(),
        BridgeAbi.topic(stream.destination()).toHex(),
        LongStream.rangeClosed(wanted.first(), wanted.last()).mapToObj(BridgeAbi::word).toList());
  }
}
