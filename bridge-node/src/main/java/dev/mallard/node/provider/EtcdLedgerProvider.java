package dev.mallard.node.provider;

import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.share.Applier;
import dev.mallard.chain.etcd.share.Clerk;
import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.Recipient;
import dev.mallard.chain.spi.LedgerProvider;
import dev.mallard.chain.spi.NodeContext;
import dev.mallard.chain.spi.NodeService;
import dev.mallard.config.input.Urls;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Provides ledgers stored in etcd. The URL names a cluster member and a key prefix: {@code
 * http://host:2379/mallard/}.
 */
public final class EtcdLedgerProvider implements LedgerProvider {
  @Override
  public Set<String> schemes() {
    return Urls.HTTP;
  }

  /** Parses the URL, and appends a slash to the key prefix if it lacks one. */
  @Override
  public Optional<URI> parse(String url) {
    return Optional.of(Urls.parse(url, Urls.HTTP))
        .filter(member -> member.getRawPath().length() > 1)
        .map(member -> URI.create(member.toString().replaceFirst("/?(\\?|$)", "/$1")));
  }

  @Override
  public Ledger open(URI url) throws IOException {
    return new EtcdLedger(url);
  }

  @Override
  public boolean hidesCredentials() {
    return true;
  }

  @Override
  public Optional<Recipient> recipient(LedgerDesk client) {
    return etcd(client).map(etcd -> new Applier(etcd, client));
  }

  @Override
  public List<NodeService> services(URI url, LedgerDesk client, NodeContext node) {
    return etcd(client).stream()
        .map(etcd -> new Clerk(etcd, client, node.key(), node.endpoint().orElseThrow()))
        .<NodeService>map(EtcdSyncService::new)
        .toList();
  }

  private static Optional<EtcdLedger> etcd(LedgerDesk client) {
    return client.ledger() instanceof EtcdLedger etcd ? Optional.of(etcd) : Optional.empty();
  }
}
