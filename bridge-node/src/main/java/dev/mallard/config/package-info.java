/**
 * Reads and validates a node's configuration file, and reports all configuration errors at once.
 */
@NullMarked
package dev.mallard.config;

import org.jspecify.annotations.NullMarked;
