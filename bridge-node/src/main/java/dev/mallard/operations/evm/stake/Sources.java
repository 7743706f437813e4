package dev.mallard.operations.evm.stake;

import dev.mallard.chain.evm.QbftHeader;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Detects where a chain keeps its validators. */
public final class Sources {
  private Sources() {}

  /**
   * The result of a detection.
   *
   * @param kind empty if the chain has no source that Mallard has an adapter for
   * @param source empty also if the kind is known, but not the address of its contract
   * @param failure the error, if the detection could not be completed
   */
  public record Detection(
      Optional<StakeSource> kind, Optional<Source> source, Optional<String> failure) {
    private static Detection of(Optional<Source> source) {
      return new Detection(source.map(Source::kind), source, Optional.empty());
    }

    /** Returns a sentence on what was found, with the {@code deploy} options that select it. */
    public String describe() {
      if (failure.isPresent()) {
        return "could not tell where the chain keeps its validators: " + failure.get();
      }
      if (kind.isEmpty()) {
        return "no source of the chain's own validators was found; bridge validators post bonds,"
            + " unless `deploy --stake-module` names an adapter";
      }
      return recommend(source.isEmpty() ? " --validator-contract ADDRESS" : "");
    }

    /**
     * Returns the sentence of {@link #describe}, after asking the chain whether {@code deploy}
     * would refuse the source or need {@code --test-network}.
     *
     * @param unbondingMin the shortest unbonding period that needs no flag
     */
    public String advise(Duration unbondingMin) {
      if (source.isEmpty()) {
        return describe();
      }
      Source found = source.get();
      try {
        if (found instanceof QbftHeaderSource && found.chain().node().qbftProof(0).isEmpty()) {
          return location()
              + ", but `deploy --stake chain` would fail, because "
              + QbftHeaderSource.NO_PROOF;
        }
        Duration unbonding = found.unbonding().orElse(Duration.ZERO);
        return unbonding.isZero() || unbonding.compareTo(unbondingMin) >= 0
            ? describe()
            : recommend(" --test-network")
                + " (the unbonding period is under "
                + unbondingMin.toDays()
                + " days, which is too short for assets of value)";
      } catch (IOException failed) {
        return describe()
            + " (could not check that `deploy` accepts them: "
            + failed.getMessage()
            + ")";
      }
    }

    private String recommend(String options) {
      return location()
          + "; `deploy --stake chain"
          + options
          + "` makes them the bridge's validators";
    }

    private String location() {
      return "the chain keeps its validators in "
          + source
              .map(Source::describe)
              .orElse(
                  "a QBFT validator contract, whose address the RPC does not reveal or confirm");
    }
  }

  /**
   * Looks for each known kind of source. It sends no transaction. A failure is part of the result,
   * because another chain may have anything at the addresses that are tried.
   */
  public static Detection detect(ChainClient chain) {
    try {
      return search(chain);
    } catch (IOException failed) {
      return new Detection(
          Optional.empty(), Optional.empty(), Optional.of(String.valueOf(failed.getMessage())));
    }
  }

  /** Returns whether the newest block has a QBFT header that does not list a validator. */
  public static boolean isMissingFromHeader(ChainClient chain, BridgeAddress validator)
      throws IOException {
    return chain
        .node()
        .qbftHeader()
        .filter(header -> !header.validators().contains(validator))
        .isPresent();
  }

  private static Detection search(ChainClient chain) throws IOException {
    Optional<QbftHeader> header = chain.node().qbftHeader();
    if (header.isEmpty()) {
      Optional<Source> sonic = SonicSource.detect(chain);
      return Detection.of(sonic.isPresent() ? sonic : CosmosSource.detect(chain));
    }
    if (!header.get().validators().isEmpty()) {
      return Detection.of(Optional.of(new QbftHeaderSource(chain)));
    }
    return new Detection(
        Optional.of(StakeSource.QBFT_CONTRACT), QbftContractSource.detect(chain), Optional.empty());
  }
}
