package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RolePort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.role.Role;
import dev.mallard.operations.family.model.role.RoleHolder;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mallard role show}: lists each chain's administrator and guardian. */
@Command(name = "show", description = "List each chain's administrator and guardian.")
final class RoleShowCommand extends BaseCommand {
  @Option(
      names = "--at",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "Only this chain, by name or ID (default: all known chains).")
  private @Nullable Long at;

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private JsonOption output = new JsonOption();

  record Report(List<Row> roles) {}

  /** One account's role on one chain. The account is absent if the role was given up. */
  record Row(
      RsmId chain,
      Role role,
      List<String> contracts,
      Optional<String> account,
      String description) {}

  @Override
  public Integer call() throws IOException {
    List<Row> rows = new ArrayList<>();
    for (ChainDescriptor file : bridge.descriptorsAt(at)) {
      List<Row> own = read(openChains().open(file));
      output.printText("On " + file.label() + ":");
      for (Row row : own) {
        String scope =
            row.contracts().size() == Part.values().length
                ? ""
                : " (" + String.join(", ", row.contracts()) + ")";
        output.printText("  " + row.role().title() + scope + ": " + row.account().orElse("none"));
        output.printText("    " + row.description());
      }
      rows.addAll(own);
    }
    output.print(new Report(rows));
    return ExitCode.OK;
  }

  private static List<Row> read(Deployment chain) throws IOException {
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
}
