package dev.mallard.operations.family.model.connect;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.text.Percent;
import dev.mallard.text.TextTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The validators that have registered for a chain's first epoch. Registration is permissionless, so
 * the administrator must review them.
 *
 * @param all empty if the registry no longer takes candidates for a first epoch
 * @param hasEndpoints false for the members of a validator set, which holds no endpoints
 */
public record Candidates(
    RsmId chain, Currency currency, List<Candidate> all, boolean hasEndpoints) {
  private static final int CHANGES_SHOWN_MAX = 5;

  /**
   * A registered validator.
   *
   * @param stake the bonded stake, in the currency's smallest unit
   * @param endpoint the node's address; empty if the registered text is not a valid endpoint
   */
  public record Candidate(
      BridgeAddress key, BigInteger stake, Optional<Endpoint> endpoint, boolean isExcluded) {}

  public Candidates {
    all = List.copyOf(all);
  }

  public Candidates(RsmId chain, Currency currency, List<Candidate> all) {
    this(chain, currency, all, /* hasEndpoints= */ true);
  }

  /** Returns the members of an epoch's validator set. */
  public static Candidates of(StakeTable table, Currency currency) {
    List<Candidate> members =
        table.validators().stream()
            .map(member ->
                new Candidate(
                    member.key(),
                    member.stake().units(),
                    Optional.empty(),
                    /* isExcluded= */ false))
            .toList();
    return new Candidates(table.rsm(), currency, members, /* hasEndpoints= */ false);
  }

  /** Returns the stake of each included candidate. */
  public Map<BridgeAddress, BigInteger> stakes() {
    return included().stream()
        .collect(Collectors.toMap(Candidate::key, Candidate::stake, BigInteger::add));
  }

  /** Returns a phrase such as "the 4 validators". */
  public static String describe(int count) {
    return count == 1 ? "the only validator" : "the " + count + " validators";
  }

  /** Returns the candidates that are not excluded. */
  public List<Candidate> included() {
    return all.stream().filter(candidate -> !candidate.isExcluded()).toList();
  }

  /** Returns the total stake of the included candidates. */
  public BigInteger totalStake() {
    return included().stream().map(Candidate::stake).reduce(BigInteger.ZERO, BigInteger::add);
  }

  /**
   * Fails unless at least one candidate is not excluded, and these candidates' total stake reaches
   * {@code floor}, the minimum with which an epoch can begin.
   */
  public void requireStake(BigInteger floor) throws IOException {
    if (included().isEmpty()) {
      throw new Refusal(chainLabel(chain) + " has no validators yet: they must register first");
    }
    if (totalStake().compareTo(floor) < 0) {
      throw new Refusal(
          ("the validators of " + chainLabel(chain) + " have a stake of ")
              + currency.exact(totalStake())
              + (", below its stake floor of " + currency.exact(floor))
              + ": they must bond more, or repeat `mallard deploy` with a lower --stake-floor");
    }
  }

  /**
   * Fails unless the keys and stakes with which the first epoch is about to begin are exactly those
   * of the candidates that are not excluded.
   */
  public void requireUnchanged(Map<BridgeAddress, BigInteger> after) throws Refusal {
    requireUnchanged(after, "Review them with --dry-run, then repeat this command");
  }

  /**
   * Fails unless the given keys and stakes are exactly those of the included candidates.
   *
   * @param advice the error's last sentence
   */
  public void requireUnchanged(Map<BridgeAddress, BigInteger> after, String advice) throws Refusal {
    Map<BridgeAddress, BigInteger> before = stakes();
    Set<BridgeAddress> keys = new TreeSet<>(before.keySet());
    keys.addAll(after.keySet());
    List<String> changes = new ArrayList<>();
    for (BridgeAddress key : keys) {
      BigInteger stake = after.get(key);
      if (stake == null) {
        changes.add(key.toHex() + " is no longer included");
      } else if (!stake.equals(before.get(key))) {
        String verb = before.containsKey(key) ? " now has " : " has joined with ";
        changes.add(key.toHex() + verb + currency.exact(stake));
      }
    }
    if (!changes.isEmpty()) {
      int listed = Math.min(changes.size(), CHANGES_SHOWN_MAX);
      throw new Refusal(
          ("the validators of " + chainLabel(chain) + " changed after they were shown: ")
              + String.join("; ", changes.subList(0, listed))
              + (listed < changes.size() ? "; and " + (changes.size() - listed) + " more" : "")
              + (". " + advice));
    }
  }

  /** Formats a table. An endpoint is untrusted text, so it is shown only if it is well-formed. */
  public List<String> lines() {
    int columns = hasEndpoints ? 4 : 3;
    TextTable table =
        new TextTable(List.of("bridge key", "stake", "share", "endpoint").subList(0, columns));
    BigInteger total = totalStake();
    for (Candidate candidate : all) {
      table.row(
          List.of(
                  candidate.key().toHex(),
                  currency.exact(candidate.stake()),
                  candidate.isExcluded() ? "excluded" : Percent.of(candidate.stake(), total),
                  candidate.endpoint().map(Endpoint::toString).orElse("malformed"))
              .subList(0, columns));
    }
    return table.lines();
  }
}
