package dev.mallard.family.validator;

import dev.mallard.config.NodeConfig;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.keys.BridgeKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** A family's operations for joining, leaving and listing the validator set. */
public interface Validators {
  /** An operation that not every family has. */
  enum Feature {
    KEY_ROTATION,
    AUTHORIZATIONS,
    KEY_REUSE_SEARCH,
    FEE_HISTORY
  }

  /** Returns why the family lacks a feature and what to do instead, or empty if it has it. */
  Optional<String> whyUnsupported(Feature feature);

  /** Connects to the StakeRegistry of a node's own chain. */
  ValidatorRegistry open(NodeConfig.Chain chain) throws IOException;

  /**
   * Like {@link #open(NodeConfig.Chain)}, with the chain files from which the native token's symbol
   * is read.
   */
  default ValidatorRegistry open(NodeConfig.Chain chain, List<ChainDescriptor> files)
      throws IOException {
    return open(chain);
  }

  /** Connects to the StakeRegistry of a chain file. */
  ValidatorRegistry open(ChainDescriptor chain) throws IOException;

  /**
   * Returns the text of a file that lets an owner manage a chain validator's bridge membership.
   *
   * @param signer the validator's key, or empty to leave the file unsigned
   */
  String authorization(
      ChainDescriptor chain,
      BridgeAddress validator,
      BridgeAddress owner,
      Optional<BridgeKey> signer)
      throws IOException;

  /**
   * Connects to a chain that holds fees for other chains' validators, and verifies its id.
   *
   * @param file the chain's file, which a family may require
   */
  FeeLedger openFees(RsmId chain, BridgeAddress inbox, URI rpc, Optional<ChainDescriptor> file)
      throws IOException;
}
