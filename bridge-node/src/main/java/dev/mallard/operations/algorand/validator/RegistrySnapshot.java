package dev.mallard.operations.algorand.validator;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader.At;
import dev.mallard.chain.algorand.internal.contracts.model.Bond;
import dev.mallard.chain.algorand.internal.contracts.model.Candidate;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryState;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.family.model.guide.OldContracts;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.family.model.validator.EpochOutlook.Member;
import dev.mallard.operations.family.model.validator.RegistryTraits;
import dev.mallard.operations.family.model.validator.StakeLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of a StakeRegistry application within one epoch.
 *
 * @param now the last block's timestamp, which is the time that the next call sees
 * @param confirmedEpoch the newest epoch whose validator set all connected chains have confirmed
 * @param stakes the current validator set
 * @param hasMoreBonds whether algod listed only some of the bonds
 * @param oldPrograms the release of the programs, if they have known weaknesses
 */
public record RegistrySnapshot(
    RsmId chain,
    RegistryRules rules,
    RegistryState state,
    long now,
    long confirmedEpoch,
    Map<BridgeAddress, BigInteger> stakes,
    List<Candidate> candidates,
    Map<BridgeAddress, Bond> bonds,
    boolean hasMoreBonds,
    Optional<OldContracts> oldPrograms) {

  private static final int ATTEMPTS_MAX = 5;

  /**
   * The applications have no version number of their own, and speak the protocol of contracts 2.0.
   */
  private static final String VERSION = "2.0";

  /**
   * Reads the registry. Algod serves each box as of its newest round, so the reads start again if a
   * new epoch begins between them.
   */
  public static RegistrySnapshot read(AlgorandChain chain, Optional<BridgeAddress> own)
      throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      RegistrySnapshot snapshot = readOnce(chain, own);
      if (readState(chain).value().epoch() == snapshot.state.epoch()) {
        return snapshot;
      }
    }
    throw new IOException("the epoch of " + chainLabel(chain.id()) + " keeps changing: try again");
  }

  static At<RegistryState> readState(AlgorandChain chain) throws IOException {
    return chain
        .reader()
        .registryState()
        .orElseThrow(() ->
            new IOException(
                "the deployment on "
                    + chainLabel(chain.id())
                    + " is unfinished: repeat `mallard deploy`"));
  }

  static List<Candidate> readCandidates(AlgorandChain chain) throws IOException {
    return chain.reader().candidates().map(At::value).orElse(List.of());
  }

  private static RegistrySnapshot readOnce(AlgorandChain chain, Optional<BridgeAddress> own)
      throws IOException {
    BridgeReader reader = chain.reader();
    At<RegistryState> state = readState(chain);
    long now = chain.timeOf(state.round()).getEpochSecond();
    BridgeReader.Globals globals = reader.globals();
    long confirmed = state.value().epoch();
    for (RsmId destination : globals.destinations()) {
      confirmed =
          Math.min(
              confirmed,
              reader.stream(destination).map(box -> box.value().confirmedEpoch()).orElse(0L));
    }
    Map<BridgeAddress, BigInteger> stakes = new TreeMap<>();
    if (state.value().epoch() > 0) {
      reader.localTable(chain.id(), new Epoch(state.value().epoch())).stream()
          .flatMap(box -> box.value().table().validators().stream())
          .forEach(validator -> stakes.put(validator.key(), validator.stake().units()));
    }
    List<Candidate> candidates = readCandidates(chain);
    Set<BridgeAddress> keys = new TreeSet<>(stakes.keySet());
    candidates.forEach(candidate -> keys.add(candidate.key()));
    own.ifPresent(keys::add);
    BridgeReader.Listing<BridgeAddress> page = reader.firstBondedKeys();
    keys.addAll(page.keys());
    Map<BridgeAddress, Bond> bonds = new TreeMap<>();
    for (BridgeAddress key : keys) {
      reader.bond(key).ifPresent(box -> bonds.put(key, box.value()));
    }
    return new RegistrySnapshot(
        chain.id(),
        globals.settings().rules(),
        state.value(),
        now,
        confirmed,
        stakes,
        candidates,
        bonds,
        page.hasMore(),
        AlgorandChain.oldContracts(globals));
  }

  public EpochOutlook outlook(Optional<BridgeAddress> own) {
    Set<BridgeAddress> keys = new TreeSet<>(stakes.keySet());
    own.ifPresent(keys::add);
    bonds.entrySet().stream()
        .filter(bond -> !bond.getValue().isSlashed())
        .forEach(bond -> keys.add(bond.getKey()));
    return new EpochOutlook(
        chain.value(),
        state.epoch(),
        Instant.ofEpochSecond(state.startedAt()),
        Instant.ofEpochSecond(now),
        new EpochEnd(rules, state, now).obstacle(candidates),
        /* hasStakingModule= */ false,
        /* hasEqualWeights= */ false,
        confirmedEpoch >= state.epoch(),
        keys.stream().map(this::member).toList(),
        List.of(),
        Duration.ofSeconds(rules.evidenceSeconds()),
        traits(),
        Optional.of(
            new StakeLimits(
                BigInteger.valueOf(state.stakeFloor()), cap(), /* needsAdmission= */ false)),
        hasMoreBonds ? Optional.of(describeOmission()) : Optional.empty());
  }

  private RegistryTraits traits() {
    List<String> weaknesses =
        oldPrograms.stream()
            .flatMap(old ->
                old.weaknesses().stream()
                    .map(weakness ->
                        "in the programs of release " + old.version() + ", " + weakness))
            .toList();
    return new RegistryTraits(
        VERSION,
        weaknesses,
        AlgorandChain.ALGO,
        /* exemptsReturningBonds= */ true,
        /* shortensUnbondingOnRequest= */ true);
  }

  private String describeOmission() {
    return (chainLabel(chain) + " has too many bonds to list, so keys that have left or were not")
        + " admitted may be missing. --config shows a node's own bond.";
  }

  private Member member(BridgeAddress key) {
    Optional<Bond> bond = Optional.ofNullable(bonds.get(key));
    Optional<Candidate> candidate =
        candidates.stream().filter(row -> row.key().equals(key)).findFirst();
    Optional<Bond> left = bond.filter(held -> held.leftFrom() != 0);
    BigInteger stake = stakes.getOrDefault(key, BigInteger.ZERO);
    long awakeAt = candidate.map(Candidate::awakeAt).or(() -> bond.map(Bond::awakeAt)).orElse(0L);
    // The administrator can admit any registered key to the first epoch.
    boolean isListed = bond.filter(held -> held.isListed() || state.epoch() == 0).isPresent();
    long countsFrom =
        state.epoch() == 0
            ? now
            : candidate.map(Candidate::bondedAt).orElse(now) + rules.epochSecondsMin();
    return new Member(
        key,
        stake,
        stake,
        BigInteger.valueOf(bond.map(Bond::stake).orElse(0L)),
        isListed,
        bond.filter(Bond::isSlashed).isPresent(),
        /* isReplacement= */ false,
        Instant.ofEpochSecond(countsFrom),
        now <= awakeAt + EpochEnd.AWAKE_SECONDS,
        Instant.ofEpochSecond(new EpochEnd(rules, state, now).silentAfter(awakeAt)),
        left.filter(held -> confirmedEpoch < held.leftFrom() && now < held.freeAt()).isPresent(),
        left.filter(held -> !held.isSlashed()).map(held -> Instant.ofEpochSecond(held.freeAt())),
        bond.map(held -> held.owner().toString()));
  }

  /**
   * Returns how much new stake may be bonded at present, and how fast that cap refills, as the
   * application's {@code _use_allowance} computes it. Empty if there is no cap.
   */
  private Optional<StakeLimits.Cap> cap() {
    if (state.allowance() == 0 || rules.growthSeconds() == 0) {
      return Optional.empty();
    }
    BigInteger allowance = BigInteger.valueOf(state.allowance());
    BigInteger returned =
        allowance
            .multiply(BigInteger.valueOf(now - state.allowanceUsedAt()))
            .divide(BigInteger.valueOf(rules.growthSeconds()));
    BigInteger used =
        BigInteger.valueOf(state.allowanceUsed()).subtract(returned).max(BigInteger.ZERO);
    return Optional.of(
        new StakeLimits.Cap(
            allowance.subtract(used).max(BigInteger.ZERO),
            allowance,
            Duration.ofSeconds(rules.growthSeconds())));
  }
}
