package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The EVM chains for which a command was given chain files. Not thread-safe. */
public final class KnownChains {
  private final Chains chains;
  private final List<ChainFile> files;

  /** The chains that could not be opened. Trying them again would delay an emergency pause. */
  private final Map<RsmId, IOException> failures = new HashMap<>();

  private final Map<Set<RsmId>, Boolean> connections = new HashMap<>();

  public KnownChains(Chains chains, List<ChainFile> files) {
    this.chains = chains;
    this.files = List.copyOf(files);
  }

  Chains all() {
    return chains;
  }

  public List<ChainFile> files() {
    return files;
  }

  public boolean has(RsmId chain) {
    return ChainDescriptor.find(files, chain).isPresent();
  }

  /** Returns a chain's file, and fails if the command has none. */
  public ChainFile file(RsmId chain) throws IOException {
    return ChainDescriptor.find(files, chain)
        .orElseThrow(() -> new Refusal("give the file of chain " + chain + " with --chain"));
  }

  /** Opens a chain, or repeats the failure of the first attempt. */
  public EvmDeployment deployment(RsmId chain) throws IOException {
    IOException earlier = failures.get(chain);
    if (earlier != null) {
      throw earlier;
    }
    try {
      return EvmDeployment.in(chains, file(chain));
    } catch (IOException failure) {
      failures.put(chain, failure);
      throw failure;
    }
  }

  public DeployedChain open(RsmId chain) throws IOException {
    return deployment(chain).chain();
  }

  public Wallet wallet(RsmId chain, AccountKey key) throws IOException {
    return deployment(chain).as(key).chain().wallet();
  }

  /**
   * Returns whether two chains are connected in both directions.
   *
   * @throws IOException if one chain has registered contracts or validators for the other that
   *     differ from the real ones
   */
  public boolean verifyConnection(RsmId one, RsmId other) throws IOException {
    Boolean isConnected = connections.get(Set.of(one, other));
    if (isConnected == null) {
      List<Finding> findings = Comparison.compareBindings(deployment(one), deployment(other));
      Comparison.requireNoError(findings);
      isConnected = findings.stream().noneMatch(found -> found.severity() == Severity.INCOMPLETE);
      connections.put(Set.of(one, other), isConnected);
    }
    return isConnected;
  }

  /**
   * Compares the entries that a chain has accepted with those that their source has sent.
   *
   * @param onWarning receives the reason if they cannot be compared
   * @return a clause that describes the sign of a forgery, if there is one
   */
  public Optional<String> forgerySign(RsmId chain, RsmId source, Consumer<String> onWarning)
      throws IOException {
    for (Finding finding : Comparison.compareAccumulators(deployment(source), deployment(chain))) {
      if (finding.severity() == Severity.ERROR) {
        return Optional.of(
            finding.title()
                + " may be forged: "
                + finding.detail()
                + "; unless the source's RPC is behind, see `mallard recover status`");
      }
      if (finding.severity() == Severity.WARNING) {
        onWarning.accept(finding.summary());
      }
    }
    return Optional.empty();
  }

  /**
   * Returns an explanation if a chain accepts no message from {@code source} because the validator
   * set that it holds for that source has expired.
   */
  Optional<String> expiredSet(RsmId chain, RsmId source) throws IOException {
    Instant now = ChainTime.instant(ChainTime.now(open(chain).chain()));
    return open(chain)
        .trustedUntil(source)
        .filter(now::isAfter)
        .map(end ->
            "the validator set of "
                + chainLabel(source)
                + " expired on "
                + chainLabel(chain)
                + " at "
                + end
                + ": see `mallard status`");
  }

  void requireContracts2(RsmId chain) throws IOException {
    if (!open(chain).version().protectsHolders()) {
      throw new Refusal(
          chainLabel(chain)
              + " has contracts "
              + open(chain).version()
              + ", but token routes and gas pools need 2.0 or later");
    }
  }
}
