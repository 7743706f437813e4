package dev.mallard.stake.registry;

import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A validator set together with its validators' network endpoints.
 *
 * @param entries one entry for each validator of the set, in index order
 */
public record Registry(StakeTable table, List<RegistryEntry> entries) {

  public Registry {
    entries = List.copyOf(entries);
    if (!validators(entries).equals(table.validators())) {
      throw new IllegalArgumentException(
          "registry entries do not match the validators of " + table);
    }
  }

  /**
   * Builds a registry from entries in any order. The validators are sorted by bridge key and
   * re-indexed, so that nodes that read the same entries assign the same indexes.
   */
  public static Registry of(
      RsmId rsm, Epoch epoch, List<RegistryEntry> entries, FaultModel faultModel) {
    List<RegistryEntry> ordered = new ArrayList<>(entries.size());
    entries.stream()
        .sorted(Comparator.comparing(entry -> entry.validator().key()))
        .forEach(entry -> ordered.add(entry.withIndex(ordered.size())));
    return new Registry(new StakeTable(rsm, epoch, validators(ordered), faultModel), ordered);
  }

  /** Returns the entry of the validator at the zero-based {@code index}. */
  public RegistryEntry entry(int index) {
    return entries.get(index);
  }

  private static List<Validator> validators(List<RegistryEntry> entries) {
    return entries.stream().map(RegistryEntry::validator).toList();
  }
}
