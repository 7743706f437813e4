package dev.mallard.operations.algorand.connect;

import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.Bond;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.RegistryClient;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.family.model.connect.Candidates.Candidate;
import dev.mallard.operations.flow.register.PermanentEffects;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Plans an Algorand network's first validator set. Only bridge keys that the administrator admits
 * take part, so a key that registers after the administrator has reviewed the list cannot slip in.
 */
public record Admission(AlgorandChain chain) {
  private static final int BONDS_MAX = 10_000;

  /**
   * How many keys one transaction group admits. The group's other places are left for calls that
   * add references and opcode budget.
   */
  private static final int GROUP_KEYS = 8;

  /**
   * Reads the bonded keys, and selects those that the first validator set would have.
   *
   * @param named the only keys to admit, or empty to consider every bond. Naming keys guards
   *     against third parties, who can flood or change the list of all bonds for only fees, because
   *     a bond can be withdrawn at once until it is admitted
   */
  public Candidates candidates(Set<BridgeAddress> excluded, Set<BridgeAddress> named)
      throws IOException {
    if (hasEpoch()) {
      return new Candidates(chain.id(), AlgorandChain.ALGO, List.of());
    }
    RegistryRules rules = chain.reader().globals().settings().rules();
    Map<BridgeAddress, Bond> bonds = named.isEmpty() ? allBonds() : namedAndAdmittedBonds(named);
    Set<BridgeAddress> unwanted = new HashSet<>(excluded);
    if (!named.isEmpty()) {
      bonds.keySet().stream().filter(key -> !named.contains(key)).forEach(unwanted::add);
    }
    Candidates candidates =
        new Candidates(
            chain.id(), AlgorandChain.ALGO, select(bonds, unwanted, rules.validatorsMax()));
    candidates.requireStake(BigInteger.valueOf(rules.stakeFloor()));
    return candidates;
  }

  /**
   * Plans the first epoch with the reviewed candidates. The plan fails if they change meanwhile.
   */
  public Plan plan(AlgorandWallet wallet, Candidates candidates) throws IOException {
    SetupSteps setup = new SetupSteps(chain, wallet);
    return setup.plan(candidates.all().isEmpty() ? List.of() : steps(setup, candidates));
  }

  /**
   * Fills the validator set's places with the largest bonds that are not excluded, as later epochs
   * do, and marks all other bonds as excluded.
   */
  static List<Candidate> select(
      Map<BridgeAddress, Bond> bonds, Set<BridgeAddress> excluded, long places) {
    List<Map.Entry<BridgeAddress, Bond>> ranked = new ArrayList<>(bonds.entrySet());
    ranked.sort(Map.Entry.comparingByValue(Comparator.comparingLong(Bond::stake).reversed()));
    List<Candidate> candidates = new ArrayList<>();
    long taken = 0;
    for (var entry : ranked) {
      Bond bond = entry.getValue();
      boolean isExcluded = excluded.contains(entry.getKey()) || taken == places;
      taken += isExcluded ? 0 : 1;
      candidates.add(
          new Candidate(
              entry.getKey(),
              BigInteger.valueOf(bond.stake()),
              Endpoint.parse(bond.endpoint()),
              isExcluded));
    }
    return candidates;
  }

  private List<Step> steps(SetupSteps setup, Candidates candidates) throws IOException {
    Set<BridgeAddress> admitted = admittedStakes().keySet();
    RegistryClient registry = chain.apps().registry();
    Signer admin = setup.wallet().signer();
    List<Step> steps = new ArrayList<>();
    List<Transaction> admissions = new ArrayList<>();
    for (Candidate candidate : candidates.all()) {
      BridgeAddress key = candidate.key();
      // An interrupted run may have admitted the key.
      boolean isAdmitted = admitted.contains(key);
      if (candidate.isExcluded() && isAdmitted) {
        steps.add(
            setup.step(
                "exclude " + key.toHex(),
                0,
                this::hasEpoch,
                List.of(registry.leaveOut(admin, key))));
      } else if (!candidate.isExcluded() && !isAdmitted) {
        admissions.add(registry.admit(admin, key));
      }
    }
    for (int from = 0; from < admissions.size(); from += GROUP_KEYS) {
      List<Transaction> group =
          admissions.subList(from, Math.min(from + GROUP_KEYS, admissions.size()));
      steps.add(
          setup.step("admit " + group.size() + " of the candidates", 0, this::hasEpoch, group));
    }
    int count = candidates.included().size();
    Step activation =
        setup.step(
            "begin the first epoch with " + Candidates.describe(count),
            Deposits.table(count),
            this::hasEpoch,
            registry.activate(admin, count, candidates.totalStake().longValueExact()));
    // An owner can replace its bond until it is admitted, so the admitted stakes are compared with
    // the reviewed ones. After admission a bond can only grow or leave, which the registry itself
    // detects from the count and the total stake.
    Work verified = activation.work().after(() -> candidates.requireUnchanged(admittedStakes()));
    steps.add(
        activation.with(activation.isDone(), verified).permanent(PermanentEffects.FIRST_EPOCH));
    return steps;
  }

  private Map<BridgeAddress, BigInteger> admittedStakes() throws IOException {
    Map<BridgeAddress, BigInteger> stakes = new LinkedHashMap<>();
    BridgeReader reader = chain.reader();
    for (var row : reader.candidates().map(listed -> listed.value()).orElse(List.of())) {
      stakes.put(row.key(), BigInteger.valueOf(row.stake()));
    }
    return stakes;
  }

  private Map<BridgeAddress, Bond> namedAndAdmittedBonds(Set<BridgeAddress> named)
      throws IOException {
    BridgeReader reader = chain.reader();
    Set<BridgeAddress> keys = new TreeSet<>(named);
    reader.candidates().ifPresent(listed -> listed.value().forEach(row -> keys.add(row.key())));
    return bonds(keys);
  }

  private Map<BridgeAddress, Bond> bonds(Collection<BridgeAddress> keys) throws IOException {
    Map<BridgeAddress, Bond> bonds = new LinkedHashMap<>();
    for (BridgeAddress key : keys) {
      chain.reader().bond(key).ifPresent(bond -> bonds.put(key, bond.value()));
    }
    return bonds;
  }

  private Map<BridgeAddress, Bond> allBonds() throws IOException {

    return bonds(
        chain
            .reader()
            .bondedKeys(BONDS_MAX)
            .orElseThrow(() ->
                new IOException(
                    ("more than " + BONDS_MAX + " keys have registered on " + chain.file().label())
                        + ", too many to review: name the validators with --admit")));
  }

  private boolean hasEpoch() throws IOException {
    return chain.reader().registryState().filter(state -> state.value().epoch() != 0).isPresent();
  }
}
