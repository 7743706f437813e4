package dev.mallard.operations.family.model.connect;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.stake.StakeTable;
import java.math.BigInteger;

/**
 * The validator set that certifies a stream's first entries.
 *
 * @param replacedEpoch the epoch of the stale set that the Inbox holds, or zero if it holds none
 */
public record FirstSet(NamedTable validators, BigInteger replacedEpoch) {
  /** Describes the set's registration in the imperative. */
  public String describe() {
    StakeTable table = validators.table();
    String step =
        "register " + Candidates.describe(table.size()) + " of " + chainLabel(table.rsm());
    return replacedEpoch.signum() == 0
        ? step
        : step
            + (", replacing the validator set of epoch " + replacedEpoch)
            + (": the stream begins in epoch " + table.epoch().number());
  }
}
