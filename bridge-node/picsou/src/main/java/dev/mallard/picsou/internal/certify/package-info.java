/**
 * Certification: the attestations that source replicas sign, and the certificates formed once
 * enough stake has signed ([CERT-1] to [CERT-3]).
 *
 * <p>Each replica builds a bundle from its own chain node and signs only what it built, after
 * recording that durably so that it never double-signs. The signers of a certificate hold more
 * stake than may be Byzantine, so the destination can accept a certified bundle from any peer.
 */
@NullMarked
package dev.mallard.picsou.internal.certify;

import org.jspecify.annotations.NullMarked;
