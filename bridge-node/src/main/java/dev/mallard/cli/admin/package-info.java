/**
 * The commands with which an administrator deploys and connects a bridge, and manages its tokens,
 * prices and gateways.
 */
@NullMarked
package dev.mallard.cli.admin;

import org.jspecify.annotations.NullMarked;
