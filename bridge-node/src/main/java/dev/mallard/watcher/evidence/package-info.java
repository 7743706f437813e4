/** The proofs of forgery in a watcher's data folder, which commands read too. */
@NullMarked
package dev.mallard.watcher.evidence;

import org.jspecify.annotations.NullMarked;
