@NullMarked
package dev.mallard.cli;

import org.jspecify.annotations.NullMarked;
