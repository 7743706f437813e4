@NullMarked
package dev.mallard.node;

import org.jspecify.annotations.NullMarked;
