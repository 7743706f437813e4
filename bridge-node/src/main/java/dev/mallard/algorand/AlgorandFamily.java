package dev.mallard.algorand;

import dev.mallard.algorand.account.AlgorandAccounts;
import dev.mallard.algorand.audit.AlgorandAuditedChain;
import dev.mallard.algorand.check.AlgorandChecks;
import dev.mallard.algorand.claim.AlgorandClaims;
import dev.mallard.algorand.client.AlgorandCapabilities;
import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.algorand.connect.AlgorandConnections;
import dev.mallard.algorand.deliver.AlgorandDelivery;
import dev.mallard.algorand.deploy.AlgorandDeployments;
import dev.mallard.algorand.message.AlgorandMessages;
import dev.mallard.algorand.node.AlgorandNodeFeeds;
import dev.mallard.algorand.pause.AlgorandPauses;
import dev.mallard.algorand.port.AlgorandDeployment;
import dev.mallard.algorand.price.AlgorandPriceView;
import dev.mallard.algorand.replace.AlgorandReplacements;
import dev.mallard.algorand.setup.AlgorandNodeSetup;
import dev.mallard.algorand.token.AlgorandTokenView;
import dev.mallard.algorand.transfer.AlgorandTransfers;
import dev.mallard.algorand.validator.AlgorandValidators;
import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.AlgorandProvider;
import dev.mallard.chain.spi.Notation;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.TomlFields;
import dev.mallard.family.Deployment;
import dev.mallard.family.Family;
import dev.mallard.family.account.Accounts;
import dev.mallard.family.audit.Audits;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Currency;
import dev.mallard.family.check.Checks;
import dev.mallard.family.claim.Claims;
import dev.mallard.family.connect.Connections;
import dev.mallard.family.deliver.Deliveries;
import dev.mallard.family.deploy.Deployments;
import dev.mallard.family.message.Messages;
import dev.mallard.family.model.Access;
import dev.mallard.family.model.Capabilities;
import dev.mallard.family.node.NodeFeeds;
import dev.mallard.family.pause.Pauses;
import dev.mallard.family.price.Prices;
import dev.mallard.family.replace.Replacements;
import dev.mallard.family.setup.NodeSetup;
import dev.mallard.family.token.Tokens;
import dev.mallard.family.transfer.Transfers;
import dev.mallard.family.validator.Validators;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.Optional;

/** The family of Algorand networks. */
public final class AlgorandFamily implements Family {
  @Override
  public String name() {
    return AlgorandProvider.FAMILY;
  }

  @Override
  public Capabilities capabilities() {
    return AlgorandCapabilities.ALL;
  }

  @Override
  public Deployment open(ChainDescriptor file, Access access) throws IOException {
    return AlgorandDeployment.open((AlgorandChainFile) file, access);
  }

  @Override
  public Notation notation() {
    return new AlgorandNotation();
  }

  @Override
  public Currency currency() {
    return AlgorandChain.ALGO;
  }

  @Override
  public Optional<AlgorandChainFile> parse(TomlFields fields) {
    return AlgorandChainFile.parse(fields);
  }

  @Override
  public Optional<BridgeAddress> outboxOf(NodeConfig.Chain chain) {
    return AlgorandChainFile.of(chain).stream().findFirst().map(AlgorandChainFile::outbox);
  }

  @Override
  public Accounts accounts() {
    return new AlgorandAccounts();
  }

  @Override
  public Deployments deployments() {
    return new AlgorandDeployments();
  }

  @Override
  public NodeSetup nodeSetup() {
    return new AlgorandNodeSetup();
  }

  @Override
  public Validators validators() {
    return new AlgorandValidators();
  }

  @Override
  public Connections connections() {
    return new AlgorandConnections();
  }

  @Override
  public Tokens tokens() {
    return AlgorandTokenView::open;
  }

  @Override
  public Checks checks() {
    return new AlgorandChecks();
  }

  @Override
  public Transfers transfers() {
    return new AlgorandTransfers();
  }

  @Override
  public Messages messages() {
    return new AlgorandMessages();
  }

  @Override
  public Deliveries deliveries() {
    return AlgorandDelivery::open;
  }

  @Override
  public Claims claims() {
    return new AlgorandClaims();
  }

  @Override
  public Pauses pauses() {
    return new AlgorandPauses();
  }

  @Override
  public Prices prices() {
    return AlgorandPriceView::of;
  }

  @Override
  public Audits audits() {
    return AlgorandAuditedChain::open;
  }

  @Override
  public Replacements replacements() {
    return new AlgorandReplacements();
  }

  @Override
  public NodeFeeds nodeFeeds() {
    return new AlgorandNodeFeeds();
  }
}
