package dev.mallard.setup;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.setup.SentSearch.Sent;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** What a holder can collect on the chains of a bridge: claims and delayed payouts. */
public final class HolderDues {
  private HolderDues() {}

  /** All open claims between the chains, and the delayed payouts to the paying account. */
  public static List<Owed> all(List<ChainEnd> ends) throws IOException {
    List<Owed> found = new ArrayList<>();
    for (ChainEnd here : ends) {
      for (ChainEnd there : ends) {
        if (!here.equals(there)) {
          found.addAll(on(here, there, Optional.empty(), here.admin().address()));
        }
      }
    }
    return found;
  }

  /** Those of one transfer, for any recipient. */
  public static List<Owed> of(MessageId id, ChainEnd source, ChainEnd destination)
      throws IOException {
    Sent sent =
        new SentSearch(source.file(), source.chain(), number(destination))
            .at(id.index())
            .orElseThrow(
                () -> new IOException("message " + id + " has not been sent: check the ID"));
    TokenTransfer transfer =
        sent.transfer(source.file())
            .orElseThrow(() ->
                new IOException("message " + id + " is no token transfer: give the transfer's ID"));
    List<Owed> found = new ArrayList<>();
    found.addAll(on(source, destination, Optional.of(sent), transfer.refundTo().toHex()));
    found.addAll(on(destination, source, Optional.of(sent), transfer.recipient().toHex()));
    return found;
  }

  /** The last entry of each stream that has not arrived: a claim opens only on delivery. */
  public static List<MessageId> inFlight(List<ChainEnd> ends) throws IOException {
    List<MessageId> last = new ArrayList<>();
    for (ChainEnd from : ends) {
      for (ChainEnd to : ends) {
        BigInteger sent =
            ChainContracts.ask(from.contracts().outbox().stream(number(to))).component1();
        if (sent.compareTo(
                ChainContracts.ask(to.contracts().inbox().stream(number(from))).component1())
            > 0) {
          last.add(
              new MessageId(new StreamId(from.file().id(), to.file().id()), sent.longValueExact()));
        }
      }
    }
    return last;
  }

  /** Version 1 contracts open no claims, so that their logs show none. */
  private static List<Owed> on(ChainEnd here, ChainEnd there, Optional<Sent> only, String recipient)
      throws IOException {
    RsmId other = there.file().id();
    OptionalLong index = only.stream().mapToLong(sent -> sent.entry().index()).findFirst();
    List<Owed> found = new ArrayList<>(new ClaimSearch(here, other).find(only));
    found.addAll(new DelayedPayouts(here, other).find(recipient, index));
    return found;
  }

  private static BigInteger number(ChainEnd end) {
    return BigInteger.valueOf(end.file().id().value());
  }
}
