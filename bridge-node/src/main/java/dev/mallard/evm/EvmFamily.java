package dev.mallard.evm;

import dev.mallard.chain.spi.Notation;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.TomlFields;
import dev.mallard.evm.account.EvmAccounts;
import dev.mallard.evm.admin.EvmPauses;
import dev.mallard.evm.admin.EvmPriceView;
import dev.mallard.evm.audit.EvmAuditedChain;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.check.EvmChecks;
import dev.mallard.evm.claim.EvmClaims;
import dev.mallard.evm.client.NativeToken;
import dev.mallard.evm.connect.EvmConnections;
import dev.mallard.evm.install.EvmDeployments;
import dev.mallard.evm.message.EvmDelivery;
import dev.mallard.evm.message.EvmMessages;
import dev.mallard.evm.node.EvmNodeFeeds;
import dev.mallard.evm.port.EvmDeployment;
import dev.mallard.evm.replace.EvmReplacements;
import dev.mallard.evm.send.EvmTransfers;
import dev.mallard.evm.setup.EvmNodeSetup;
import dev.mallard.evm.token.EvmTokenView;
import dev.mallard.evm.validator.EvmValidators;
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
import dev.mallard.provider.EvmChain;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.Optional;

/** The family of EVM chains. */
public final class EvmFamily implements Family {
  @Override
  public String name() {
    return ChainDescriptor.DEFAULT_FAMILY;
  }

  @Override
  public Capabilities capabilities() {
    return Capabilities.DEFAULT;
  }

  @Override
  public Deployment open(ChainDescriptor file, Access access) throws IOException {
    return EvmDeployment.open((ChainFile) file, access);
  }

  @Override
  public Notation notation() {
    return Notation.HEX;
  }

  @Override
  public Currency currency() {
    return Currency.EVM;
  }

  @Override
  public Currency currency(ChainDescriptor file) {
    return NativeToken.currency((ChainFile) file);
  }

  @Override
  public Optional<ChainFile> parse(TomlFields fields) {
    return ChainFile.parse(fields);
  }

  @Override
  public Optional<BridgeAddress> outboxOf(NodeConfig.Chain chain) {
    return EvmChain.of(chain).map(EvmChain::outbox);
  }

  @Override
  public Accounts accounts() {
    return new EvmAccounts();
  }

  @Override
  public Deployments deployments() {
    return new EvmDeployments();
  }

  @Override
  public NodeSetup nodeSetup() {
    return new EvmNodeSetup();
  }

  @Override
  public Validators validators() {
    return new EvmValidators();
  }

  @Override
  public Connections connections() {
    return new EvmConnections();
  }

  @Override
  public Tokens tokens() {
    return EvmTokenView::open;
  }

  @Override
  public Checks checks() {
    return new EvmChecks();
  }

  @Override
  public Transfers transfers() {
    return new EvmTransfers();
  }

  @Override
  public Messages messages() {
    return new EvmMessages();
  }

  @Override
  public Deliveries deliveries() {
    return EvmDelivery::open;
  }

  @Override
  public Claims claims() {
    return new EvmClaims();
  }

  @Override
  public Pauses pauses() {
    return new EvmPauses();
  }

  @Override
  public Prices prices() {
    return EvmPriceView::read;
  }

  @Override
  public Audits audits() {
    return EvmAuditedChain::open;
  }

  @Override
  public Replacements replacements() {
    return new EvmReplacements();
  }

  @Override
  public NodeFeeds nodeFeeds() {
    return new EvmNodeFeeds();
  }
}
