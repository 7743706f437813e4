package dev.mallard.cli.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.cli.governance.ResumeGuard;
import dev.mallard.config.input.Eip55;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.issuer.Creation;
import dev.mallard.operations.evm.issuer.KnownChains;
import dev.mallard.operations.evm.issuer.PoolEnd;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select a sponsor's gas pools among those that the chain files list. */
final class PoolOptions extends CommandSupport {
  @Option(
      names = "--pool",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description = "The pool (default: the listed pool that the account sponsors).")
  private @Nullable BridgeAddress address;

  @Mixin private ChainOptions files = new ChainOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  private @Nullable AccountKey key;

  ChainOptions files() {
    return files;
  }

  TransactionOptions transactions() {
    return options;
  }

  AccountKey key() throws IOException {
    if (key == null) {
      key = files.account(options);
    }
    return key;
  }

  Wallet wallet(RsmId chain) throws IOException {
    return files.chains().wallet(chain, key());
  }

  /** Returns the chains whose files list a pool. */
  List<RsmId> chainsWithPools() throws IOException {
    return files.chains().files().stream()
        .filter(file -> !file.applications().gasPools().isEmpty())
        .map(ChainFile::id)
        .toList();
  }

  /**
   * Returns the pools on a chain that {@code --pool} names, or else those of the given sponsors.
   */
  List<PoolEnd> find(RsmId chain, List<BridgeAddress> sponsors) throws IOException {
    // Opening the wallet finishes an interrupted run's transaction, which must precede all reads.
    Wallet _ = wallet(chain);
    return PoolEnd.listed(files.chains().open(chain)).stream()
        .filter(pool ->
            address == null ? sponsors.contains(pool.sponsor()) : pool.address().equals(address))
        .toList();
  }

  /** Returns the only selected pool on a chain, regardless of its sponsor. */
  PoolEnd select(RsmId chain) throws IOException {
    return only(chain, find(chain, List.of(key().evmAddress())));
  }

  /**
   * Returns the only selected gas pool on a chain, for a command that pays into the pool. Unless
   * {@code --pool} names the pool, this account must have been its first sponsor, because an
   * earlier sponsor may have connected it to other contracts.
   */
  PoolEnd selectProven(RsmId chain) throws IOException {
    PoolEnd pool = select(chain);
    Creation creation = Creation.of(pool);
    if (address == null) {
      pool.requireFirstSponsor(creation, List.of(key().evmAddress()));
    }
    return pool;
  }

  PoolEnd only(RsmId chain, List<PoolEnd> pools) throws IOException {
    if (pools.size() > 1) {
      throw new Refusal(
          "the account has several listed pools on "
              + chainLabel(chain)
              + ": choose one with --pool");
    }
    if (pools.isEmpty()) {
      throw new Refusal(
          ("the file of " + chainLabel(chain) + " lists no gas pool ")
              + (address == null
                  ? "of the sponsor " + Eip55.checksummed(key().evmAddress())
                  : Eip55.checksummed(address))
              + "; see `mallard gas-pool status`");
    }
    return pools.getFirst();
  }

  /** Returns the only selected pool on a chain, and fails unless the account is its sponsor. */
  PoolEnd own(RsmId chain) throws IOException {
    return requireSponsor(select(chain));
  }

  PoolEnd requireSponsor(PoolEnd pool) throws IOException {
    if (!pool.sponsor().equals(key().evmAddress())) {
      throw new Refusal(
          "only the sponsor "
              + Eip55.checksummed(pool.sponsor())
              + " can change the pool "
              + pool.label());
    }
    return pool;
  }

  /**
   * Sends a step that changes a pool, unless the pool already has that setting. Returns the exit
   * code.
   */
  int apply(PoolEnd pool, Step step) throws IOException {
    if (step.isDone().holds()) {
      println("The pool " + pool.label() + " has this setting already.");
      return ExitCode.OK;
    }
    return ChainPlans.execute(options, List.of(wallet(pool.id()).plan(List.of(step))));
  }

  int pause(@Nullable Long at) throws IOException {
    return change(at, pool -> pool.setPaused(wallet(pool.id()), true));
  }

  int resume(@Nullable Long at, ResumeGuard guard) throws IOException {
    KnownChains chains = files.chains();
    return change(
        at,
        pool -> {
          Step step = pool.setPaused(wallet(pool.id()), false);
          if (!step.isDone().holds()) {
            for (RsmId remote : pool.peers().keySet()) {
              guard.checkApplication(chains.deployment(pool.id()), remote, chains.files());
            }
          }
          return step;
        });
  }

  /**
   * Applies a step to the account's pools, one chain at a time, so that a failure on one chain does
   * not keep it from the others.
   */
  private int change(@Nullable Long at, IoFunction<PoolEnd, Step> step) throws IOException {
    List<RsmId> chains = at != null ? List.of(files.known(at)) : chainsWithPools();
    List<BridgeAddress> account = List.of(key().evmAddress());
    List<Integer> codes = new ArrayList<>();
    for (RsmId chain : chains) {
      try {
        for (PoolEnd pool : find(chain, account)) {
          codes.add(apply(requireSponsor(pool), step.apply(pool)));
          for (RsmId remote : pool.peers().keySet()) {
            if (at == null && !files.chains().has(remote)) {
              err()
                  .println(
                      "mallard: the linked pool on chain "
                          + remote
                          + " is unchanged: give that chain's file");
              codes.add(ExitCode.FAILED);
            }
          }
        }
      } catch (IOException failure) {
        err().println("mallard: " + chainLabel(chain) + ": " + failure.getMessage());
        codes.add(ExitCode.FAILED);
      }
    }
    if (codes.isEmpty()) {
      throw new Refusal(
          "the chain files list no such gas pool of this account; see `mallard gas-pool status`");
    }
    return codes.contains(ExitCode.FAILED) ? ExitCode.FAILED : Collections.max(codes);
  }
}
