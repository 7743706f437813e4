package dev.mallard.chain.algorand.internal.transactions;

import dev.mallard.chain.algorand.internal.codec.Msgpack;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import java.util.List;
import java.util.stream.Stream;

/** The resources that an application call declares. All calls of its group may use them. */
public record References(
    List<Address> accounts, List<Long> applications, List<Long> assets, List<BoxReference> boxes) {
  public static final References NONE = new References(List.of(), List.of(), List.of(), List.of());

  /** The most references in one transaction. */
  public static final int COUNT_MAX = 8;

  public References {
    accounts = List.copyOf(accounts);
    applications = List.copyOf(applications);
    assets = List.copyOf(assets);
    boxes = List.copyOf(boxes);
  }

  public static References account(Address account) {
    return new References(List.of(account), List.of(), List.of(), List.of());
  }

  public static References application(long id) {
    return new References(List.of(), List.of(id), List.of(), List.of());
  }

  public static References asset(long id) {
    return new References(List.of(), List.of(), List.of(id), List.of());
  }

  public static References box(BoxReference box) {
    return new References(List.of(), List.of(), List.of(), List.of(box));
  }

  /** Returns the union. Repeated boxes are kept, because each one adds to the I/O budget. */
  public References and(References more) {
    return new References(
        Stream.concat(accounts.stream(), more.accounts.stream()).distinct().toList(),
        Stream.concat(applications.stream(), more.applications.stream()).distinct().toList(),
        Stream.concat(assets.stream(), more.assets.stream()).distinct().toList(),
        Stream.concat(boxes.stream(), more.boxes.stream()).toList());
  }

  /** Returns how many references these take in a call of the given application. */
  int count(long called) {
    return accounts.size() + foreignApplications(called).size() + assets.size() + boxes.size();
  }

  MsgpackMap addTo(MsgpackMap fields, long called) {
    List<Long> foreign = foreignApplications(called);
    return fields
        .withList("apat", accounts, account -> Msgpack.binary(account.bytes()))
        .withList("apfa", foreign, Msgpack::uint64)
        .withList("apas", assets, Msgpack::uint64)
        .withList(
            "apbx",
            boxes,
            box ->
                MsgpackMap.EMPTY
                    .with("i", foreign.indexOf(box.applicationId()) + 1L)
                    .withBytes("n", box.name())
                    .toValue());
  }

  /**
   * Returns the other applications that a call must list. A box reference names its application by
   * a position in this list, counted from 1.
   */
  private List<Long> foreignApplications(long called) {
    return Stream.concat(applications.stream(), boxes.stream().map(BoxReference::applicationId))
        .filter(id -> id != 0 && id != called)
        .distinct()
        .toList();
  }
}
