/** Code that the connectors of several families share. It may change in any release. */
@NullMarked
package dev.mallard.chain.internal;

import org.jspecify.annotations.NullMarked;
