package dev.mallard.replica;

import dev.mallard.certify.SignerAwayException;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.store.journal.StoreWrite;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adopts the validator sets that certify a stream, and makes new validators peers. Any thread. */
final class EpochTransitions {
  private static final Logger LOG = LoggerFactory.getLogger(EpochTransitions.class);

  private final StreamId stream;
  private final EpochTables tables;
  private final ReplicaPorts ports;

  /**
   * @param tables of the stream's source
   */
  EpochTransitions(StreamId stream, EpochTables tables, ReplicaPorts ports) {
    this.stream = stream;
    this.tables = tables;
    this.ports = ports;
  }

  /** The stream itself says so; whether that was news. */
  boolean onStream(EpochStart next) {
    return told(next, tables.add(next));
  }

  /** The local chain says so; whether that was news. */
  boolean onChain(BelievedTable trusted) {
    return told(trusted.start(), tables.settle(trusted));
  }

  /** The own chain's registry names them, and the stream has yet to come to that. */
  void onRegistry(StakeTable present) {
    if (present.epoch().compareTo(tables.newest().epoch()) > 0) {
      EpochStart next = new EpochStart(present, EpochStart.TO_COME);
      told(next, tables.add(next));
    }
  }

  /** The validator sets of the bundles up to this one are no longer needed. */
  void onSettled(long bundle, StreamJournal disk) {
    tables
        .onSettled(bundle)
        .ifPresent(
            oldest -> disk.commit(List.of(new StoreWrite.StakesDropped(stream, oldest)), () -> {}));
  }

  private boolean told(EpochStart next, boolean isNews) {
    if (isNews) {
      String from = next.bundle() == EpochStart.TO_COME ? "some bundle" : "bundle " + next.bundle();
      LOG.info("stream {}: from {} on {} certify", stream, from, next.table());
      greet(next);
    }
    return isNews;
  }

  /** Each newcomer is greeted with a signature. */
  private void greet(EpochStart next) {
    ports
        .signing()
        .post(
            () -> {
              try {
                ports.peers().expect(next.table());
              } catch (SignerAwayException away) {
                greet(next);
              }
            },
            () -> LOG.error("stream {}: newcomers of {} are not greeted", stream, next.table()));
  }
}
