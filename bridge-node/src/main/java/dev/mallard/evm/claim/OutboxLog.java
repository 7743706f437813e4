package dev.mallard.evm.claim;

import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.client.SentSearch.Sent;
import dev.mallard.family.claim.EntryLog;
import dev.mallard.family.claim.LoggedEntry;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Predicate;

/** The entries in an Outbox's logs. */
record OutboxLog(DeployedChain source, RsmId destination) implements EntryLog {
  static LoggedEntry logged(Sent sent) {
    return new LoggedEntry(sent.stream(), sent.entry(), sent.acc());
  }

  @Override
  public Optional<LoggedEntry> newest(long last, Predicate<LoggedEntry> match) throws IOException {
    return search()
        .newest(sent -> sent.entry().index() <= last && match.test(logged(sent)))
        .map(OutboxLog::logged);
  }

  @Override
  public LoggedEntry at(long index) throws IOException {
    String missing =
        "the RPC of chain "
            + source.id()
            + " lacks the log of entry "
            + index
            + ": use an archive RPC";
    return logged(search().at(index).orElseThrow(() -> new IOException(missing)));
  }

  private SentSearch search() {
    return new SentSearch(source, BigInteger.valueOf(destination.value()));
  }
}
