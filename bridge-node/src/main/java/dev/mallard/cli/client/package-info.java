/**
 * The REST client with which CLI commands query running nodes, and the formatting of the responses.
 */
@NullMarked
package dev.mallard.cli.client;

import org.jspecify.annotations.NullMarked;
