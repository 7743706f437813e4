package dev.mallard.cli.ledger;

import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.share.Sharing;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.cli.common.ChainName;
import dev.mallard.node.provider.Ledgers;
import java.io.IOException;
import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

/** The command-line argument that selects a ledger, with helpers that open it. */
final class LedgerOptions {
  static final String WITH_DESCRIPTION = "The other chain's id, if several are connected.";

  @Parameters(
      index = "0",
      paramLabel = "LEDGER",
      converter = Converter.class,
      description =
          "An etcd member and the bridge's prefix, as in chain.ledger: http://host:2379/mallard/."
              + " Or a file: file:/srv/blocks.log.")
  URI url = URI.create("");

  /** Parses a ledger URL in the syntax of {@code chain.ledger} in a node's configuration. */
  static final class Converter implements CommandLine.ITypeConverter<URI> {
    @Override
    public URI convert(String text) {
      try {
        return Ledgers.parse(text);
      } catch (IOException invalid) {
        throw new CommandLine.TypeConversionException(invalid.getMessage());
      }
    }
  }

  /** Parses a chain ID. A ledger does not record the names of chains. */
  static final class ChainId implements CommandLine.ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return ChainName.id(text)
          .orElseThrow(() ->
              new CommandLine.TypeConversionException(
                  "'" + text + "' is not a numeric chain ID; this option does not accept names"));
    }
  }

  /** An operation on an open ledger client that returns the command's exit code. */
  interface Action {
    int run(LedgerDesk client) throws IOException;
  }

  int withClient(Action action) throws IOException {
    return withClient(url, action);
  }

  /**
   * Opens the ledger, runs the action and closes the ledger. An {@code IllegalArgumentException},
   * by which the ledger rejects a request, becomes an {@code IOException}, so that the user sees an
   * ordinary error message.
   */
  static int withClient(URI url, Action action) throws IOException {
    try (LedgerDesk client = open(url)) {
      return action.run(client);
    } catch (IllegalArgumentException rejected) {
      throw new IOException(rejected.getMessage(), rejected);
    }
  }

  static LedgerDesk open(URI url) throws IOException {
    return LedgerDesk.of(Ledgers.open(url), InstantSource.system());
  }

  static EtcdLedger etcd(LedgerDesk client) throws IOException {
    if (client.ledger() instanceof EtcdLedger etcd) {
      return etcd;
    }
    throw new IOException(
        client.ledger().name() + " has no keys to share: this command is for etcd");
  }

  /**
   * Returns the object that manages the etcd keys which this ledger shares with the connected chain
   * whose id is {@code with}. If {@code with} is null, it selects the only connected chain or, if
   * there are several, the only one with which sharing has not been ended.
   *
   * @throws IOException if the ledger is not an etcd cluster, or not exactly one chain matches
   */
  static Sharing sharing(LedgerDesk client, @Nullable Long with) throws IOException {
    List<Sharing> all = Sharing.all(etcd(client), client);
    List<Sharing> matches = new ArrayList<>();
    for (Sharing each : all) {
      if (with == null
          ? all.size() == 1 || !each.rules().isEnded()
          : each.other().value() == with) {
        matches.add(each);
      }
    }
    if (matches.size() != 1) {
      throw new IOException(
          "chain "
              + client.rsm()
              + (all.isEmpty()
                  ? " is not connected to another chain yet: see `mallard ledger --help`"
                  : " is connected to "
                      + all.stream().map(Sharing::other).toList()
                      + ": name one of them with --with"));
    }
    return matches.getFirst();
  }
}
