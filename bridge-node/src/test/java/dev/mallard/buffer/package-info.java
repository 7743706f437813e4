@NullMarked
package dev.mallard.buffer;

import org.jspecify.annotations.NullMarked;
