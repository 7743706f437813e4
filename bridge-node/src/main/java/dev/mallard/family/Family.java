package dev.mallard.family;

import dev.mallard.chain.spi.Notation;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.TomlFields;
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
import java.util.ServiceLoader;

/**
 * A family of chains with the bridge's contracts, as commands and the REST API use it.
 * Implementations are found by {@link ServiceLoader}. A family's operations accept only its own
 * chain files for the chain that they act on.
 */
public interface Family {
  /** Returns the family's name in chain files and configurations. */
  String name();

  Capabilities capabilities();

  /** Opens a chain of this family. Commands call {@link Chains#open} instead. */
  Deployment open(ChainDescriptor file, Access access) throws IOException;

  /** Returns how this family's users write addresses and ids. */
  Notation notation();

  /** Returns the unit of the native token. */
  Currency currency();

  /** Returns the unit of one chain's native token for display, with its symbol if that is known. */
  default Currency currency(ChainDescriptor file) {
    return currency();
  }

  /** Parses the keys of a chain file, and records all errors in {@code fields}. */
  Optional<? extends ChainDescriptor> parse(TomlFields fields);

  /** Returns the Outbox of a node's own chain, or empty if the chain belongs to another family. */
  Optional<BridgeAddress> outboxOf(NodeConfig.Chain chain);

  /** Returns the operations for balances and payments in the native token. */
  Accounts accounts();

  /** Returns the operations for probing a chain and deploying the contracts. */
  Deployments deployments();

  /** Returns the operations for writing a new node's configuration. */
  NodeSetup nodeSetup();

  /** Returns the operations for joining, leaving and listing the validator set. */
  Validators validators();

  /** Returns the operations for connecting a chain to another. */
  Connections connections();

  /** Returns the operations for reading the tokens of a chain. */
  Tokens tokens();

  /** Returns the operations for checking a node's configuration against its chain. */
  Checks checks();

  /** Returns the operations for finding and counting messages. */
  Messages messages();

  /** Returns the operations for delivering messages from a user's account. */
  Deliveries deliveries();

  /** Returns the operations for claims, waiting payouts and retries. */
  Claims claims();

  /** Returns the operations for the guardian's pause. */
  Pauses pauses();

  /** Returns the operations for reading and changing the price of messages. */
  Prices prices();

  /** Returns the operations for auditing a connection. */
  Audits audits();

  /** Returns the operations for sending tokens. */
  Transfers transfers();

  /** Returns the operations for replacing a remote validator set after notice. */
  Replacements replacements();

  /** Returns the operations for the data that a running node reads from the contracts. */
  NodeFeeds nodeFeeds();
}
