package dev.mallard.family.deploy;

import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Plan;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A connection to the chain on which the contracts are to be deployed. */
public interface DeployTarget extends AutoCloseable {
  /** Fails if the chain cannot be bridged, and reports any warnings. */
  void requireBridgeable() throws IOException;

  /** Plans a new deployment, or the rest of an interrupted one. Sends and writes nothing. */
  Draft draft(AccountKey administrator) throws IOException;

  @Override
  void close();

  /**
   * A planned deployment.
   *
   * @param permanent describes the values that the plan sets permanently
   * @param safeguards describes the protections that the plan sets
   * @param notes further lines for the operator
   * @param file the chain file to write before the plan runs; empty if the contracts' addresses are
   *     not known yet, in which case the plan writes it
   */
  record Draft(
      RsmId chain,
      List<String> permanent,
      List<String> safeguards,
      List<String> notes,
      Optional<ChainDescriptor> file,
      Plan plan) {}
}
