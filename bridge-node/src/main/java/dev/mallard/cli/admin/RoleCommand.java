package dev.mallard.cli.admin;

import dev.mallard.cli.common.CommandGroup;
import picocli.CommandLine.Command;

/** {@code mallard role}: manages a chain's administrator and guardian. */
@Command(
    name = "role",
    description = "Show or change the administrator and the guardian.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {RoleShowCommand.class, RoleSetCommand.class})
public final class RoleCommand extends CommandGroup {}
