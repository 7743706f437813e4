package dev.mallard.cli.ledger;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.chain.etcd.EtcdStatus;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.share.RecoveryPoint;
import dev.mallard.chain.etcd.share.Rules;
import dev.mallard.chain.etcd.share.Share;
import dev.mallard.chain.etcd.share.SharingStatus;
import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@code --json} report on ledgers and the keys that they share. */
record LedgerJson(boolean ok, List<Chain> chains, List<String> errors) {

  record Chain(
      Optional<Database> database,
      RsmId chain,
      String ledger,
      int nodes,
      long epoch,
      List<Link> links) {}

  record Database(
      String version, long bytes, long bytesInUse, List<String> alarms, Optional<Long> quotaBytes) {
    static Database of(EtcdStatus status) {
      Optional<Long> quota =
          Optional.of(status.quotaBytes()).filter(bytes -> bytes != 0 && bytes != Long.MAX_VALUE);
      return new Database(
          status.version(), status.dbBytes(), status.inUseBytes(), status.alarms(), quota);
    }
  }

  @JsonPropertyOrder({"chain", "sent", "received", "digestsFromBlock", "rollback"})
  record Link(
      RsmId chain,
      long sent,
      long received,
      Optional<Long> digestsFromBlock,
      @JsonUnwrapped Optional<Problem> rollback,
      Optional<SharedKeys> sharing) {}

  record Problem(String problem, String remedy) {}

  @JsonPropertyOrder({"role", "shares", "findingsCount", "findings", "sentRevision", "received"})
  record SharedKeys(
      String role,
      List<Prefix> shares,
      long findingsCount,
      List<Finding> findings,
      Optional<Long> sentRevision,
      @JsonUnwrapped Optional<Received> received,
      Optional<Lag> lag,
      Optional<Long> pendingRevisionBump,
      @JsonUnwrapped Optional<Problem> trouble) {
    static SharedKeys of(
        SharingStatus status, Optional<Lag> lag, Optional<Long> bump, Optional<Problem> trouble) {
      Rules rules = status.rules();
      return new SharedKeys(
          rules.isPrimary() ? "primary" : rules.isCopy() ? "copy" : "peer",
          rules.shares().stream().map(Prefix::of).toList(),
          status.findingsCount(),
          Finding.all(status.findings()),
          rules.isSending() ? Optional.of(status.sentRevision()) : Optional.empty(),
          Optional.of(status.point())
              .filter(point -> rules.isReceiving() && point.term() == rules.term())
              .map(Received::of),
          lag,
          bump,
          trouble);
    }
  }

  record Prefix(String here, String there, Share.Way direction) {
    static Prefix of(Share share) {
      return new Prefix(share.here().toString(), share.there().toString(), share.way());
    }
  }

  record Finding(String key, String detail) {
    static List<Finding> all(Map<Key, String> details) {
      return details.entrySet().stream()
          .map(one -> new Finding(one.getKey().toString(), one.getValue()))
          .toList();
    }
  }

  record Received(long receivedRevision, boolean isWhole, Optional<Instant> asOf) {
    static Received of(RecoveryPoint point) {
      Optional<Long> millis = Optional.of(point.asOfMillis()).filter(time -> time != 0);
      return new Received(point.revision(), point.isWhole(), millis.map(Instant::ofEpochMilli));
    }
  }

  record Lag(
      long revisions, long changes, boolean isExact, long copyRevision, boolean isCopyPromoted) {}
}
