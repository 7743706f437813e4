package dev.mallard.node.provider;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.ledger.LedgerConnector;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.PayloadStore;
import dev.mallard.chain.spi.ConfiguredChain;
import dev.mallard.chain.spi.NodeContext;
import dev.mallard.chain.spi.NodeService;
import java.io.IOException;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** A chain without contracts, whose blocks are stored in the ledger at the given URL. */
public record LedgerChain(URI url) implements ConfiguredChain {
  @Override
  public LedgerConnector open(NodeContext node) throws IOException {
    PayloadStore payloads =
        new PayloadStore(node.dataFolder().resolve("payloads"), node.key(), node.isSigned());
    LedgerDesk client =
        new LedgerDesk(
            node.chain(), Ledgers.open(url), InstantSource.system(), Optional.of(payloads));
    return new LedgerConnector(
        client,
        Ledgers.provider(url.getScheme()).recipient(client),
        node.key(),
        node.poll(),
        node.headAgeMax().dividedBy(3));
  }

  @Override
  public ValidatorList validators(NodeContext node) throws IOException {
    return open(node).desk().validators();
  }

  @Override
  public boolean isLedger() {
    return true;
  }

  @Override
  public List<NodeService> services(ChainConnector connector, NodeContext node) throws IOException {
    return connector instanceof LedgerConnector ledger
        ? Ledgers.provider(url.getScheme()).services(url, ledger.desk(), node)
        : List.of();
  }
}
