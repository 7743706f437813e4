package dev.mallard.operations.flow.connect;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The bridge keys that an administrator expects in the chains' first validator sets. If any key is
 * listed for a chain, that chain's first set may contain only listed keys. A chain without a listed
 * key is not restricted.
 */
public record AdmittedKeys(List<Entry> entries) {
  /**
   * One expected key.
   *
   * @param chain the key's chain, or empty for the one on which it has registered
   */
  public record Entry(Optional<RsmId> chain, BridgeAddress key) {}

  public AdmittedKeys {
    entries = List.copyOf(entries);
  }

  /** Returns the keys that are named for a chain. */
  Set<BridgeAddress> on(Deployment chain) throws IOException {
    Set<BridgeAddress> keys = new TreeSet<>();
    for (Entry entry : entries) {
      if (entry.chain().isPresent()
          ? entry.chain().get().equals(chain.id())
          : chain.registry().status(entry.key()).isRegistered()) {
        keys.add(entry.key());
      }
    }
    return keys;
  }

  /**
   * Fails unless each key that is listed without a chain has registered as a validator on exactly
   * one of the chains. Otherwise an expected validator of one chain could also register on the
   * other chain, with any stake, and would count as expected there.
   */
  void requireUnambiguous(List<Deployment> chains) throws IOException {
    for (Entry entry : entries) {
      if (entry.chain().isPresent()) {
        continue;
      }
      List<Deployment> found = new ArrayList<>();
      for (Deployment chain : chains) {
        if (chain.registry().status(entry.key()).isRegistered()) {
          found.add(chain);
        }
      }
      String key = entry.key().toHex();
      if (found.isEmpty()) {
        throw new Refusal(
            "no validator has registered " + key + ", which is to be admitted: check the key");
      }
      if (found.size() > 1) {
        throw new ConnectionTerms.Unsuitable(
            key + " has registered on both chains: name its chain, as in --admit CHAIN=" + key);
      }
    }
  }
}
