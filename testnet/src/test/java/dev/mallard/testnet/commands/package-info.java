/**
 * Tests what all commands share: how they find chains, name them and connect to them. Each
 * subpackage tests one group of commands.
 */
@NullMarked
package dev.mallard.testnet.commands;

import org.jspecify.annotations.NullMarked;
