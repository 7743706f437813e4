package dev.mallard.cli.governance;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mallard.cli.governance.StreamOptions.Route;
import dev.mallard.operations.evm.client.Erc20Metadata;
import dev.mallard.operations.evm.client.OpenedChain;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.runbook.FactsReader;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.recover.RecoveryStep;
import dev.mallard.operations.flow.recover.RecoveryReport;
import dev.mallard.operations.flow.recover.RecoveryText;
import dev.mallard.operations.flow.recover.RouteAttention;
import dev.mallard.operations.flow.recover.Runbook;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * The state of a stream's recovery from a forgery as read from both chains, with the steps that
 * remain.
 */
record StreamStatus(
    Route route, FactsReader reader, RecoveryFacts facts, List<RecoveryStep> steps) {

  /** The {@code --json} document of {@code recover status} and {@code recover run}. */
  record Document(
      boolean ok,
      List<RecoveryReport> streams,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RsmId> skippedChains,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RouteAttention> routes) {}

  /**
   * Reads the status of the stream from one chain to another, or returns empty if they are not
   * connected.
   */
  static Optional<StreamStatus> read(Chains chains, Route route, EvidenceOptions evidence)
      throws IOException {
    EvmDeployment destination = EvmDeployment.in(chains, route.destination());
    if (!destination.chain().receivesFrom(route.source().id())) {
      return Optional.empty();
    }
    EvmDeployment source = EvmDeployment.in(chains, route.source());
    FactsReader reader =
        new FactsReader(
            chains,
            source,
            destination,
            evidence.standing(route.source(), destination, route.known()));
    RecoveryFacts facts = reader.read();
    return Optional.of(new StreamStatus(route, reader, facts, Runbook.steps(facts)));
  }

  boolean isHealthy() {
    return steps.isEmpty();
  }

  boolean isPaused() {
    return facts.destination().payouts().isPaused();
  }

  /** Reads the token routes between the two chains whose issuers must act. */
  List<RouteAttention> tokenRoutes() {
    return RouteAttention.find(reader.from(), reader.to(), facts.history().isForged());
  }

  RecoveryReport report() {
    return RecoveryReport.of(facts, steps);
  }

  /** Returns the findings and the steps as text. It reads the listed tokens' symbols. */
  List<String> lines() {
    return RecoveryText.lines(route.name(), facts, steps, this::amount);
  }

  private String amount(RsmId chain, BridgeAddress token, BigInteger amount) {
    OpenedChain opened = chain.equals(route.source().id()) ? reader.from() : reader.to();
    return Erc20Metadata.describe(opened.chain(), token, amount);
  }
}
