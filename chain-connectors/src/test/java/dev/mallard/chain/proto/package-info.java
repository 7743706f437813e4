@NullMarked
package dev.mallard.chain.proto;

import org.jspecify.annotations.NullMarked;
