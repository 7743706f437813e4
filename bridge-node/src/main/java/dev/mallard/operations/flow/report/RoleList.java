package dev.mallard.operations.flow.report;

import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RolePort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.role.Role;
import dev.mallard.operations.family.model.role.RoleHolder;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reads each chain's administrator and guardian, for {@code mallard role show}. */
public final class RoleList {
  private RoleList() {}

  record Document(List<Row> roles) {}

  /** One account's role on one chain. The account is absent if the role was given up. */
  record Row(
      RsmId chain,
      Role role,
      List<String> contracts,
      Optional<String> account,
      String description) {}

  /** Reads the chains in turn, and passes the lines about each to {@code text}. */
  public static Report read(Chains chains, List<ChainDescriptor> files, Consumer<String> text)
      throws IOException {
    List<Row> all = new ArrayList<>();
    for (ChainDescriptor file : files) {
      List<Row> rows = rows(chains.open(file));
      lines(file, rows).forEach(text);
      all.addAll(rows);
    }
    return Report.of(List.of(), new Document(all));
  }

  private static List<Row> rows(Deployment chain) throws IOException {
    RolePort roles = chain.roles();
    Collection<List<RoleHolder>> groups =
        roles.holders().stream()
            .collect(
                Collectors.groupingBy(
                    holder -> Map.entry(holder.role(), holder.account()),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values();
    List<Row> rows = new ArrayList<>();
    for (List<RoleHolder> group : groups) {
      Optional<AccountAddress> account = group.getFirst().account();
      rows.add(
          new Row(
              chain.id(),
              group.getFirst().role(),
              group.stream().map(holder -> holder.contract().toString()).toList(),
              account.map(AccountAddress::text),
              account.isPresent()
                  ? roles.inspect(account.get()).description()
                  : "the role was given up"));
    }
    roles
        .gatewayAdmin()
        .ifPresent(admin ->
            rows.add(
                new Row(
                    chain.id(),
                    Role.ADMIN,
                    List.of("Gateway"),
                    Optional.of(admin.text()),
                    "the gateway's deployer, until `mallard gateway link --seal`")));
    return rows;
  }

  private static List<String> lines(ChainDescriptor file, List<Row> rows) {
    List<String> lines = new ArrayList<>(List.of("On " + file.label() + ":"));
    for (Row row : rows) {
      String scope =
          row.contracts().size() == Part.values().length
              ? ""
              : " (" + String.join(", ", row.contracts()) + ")";
      lines.add("  " + row.role().title() + scope + ": " + row.account().orElse("none"));
      lines.add("    " + row.description());
    }
    return lines;
  }
}
