/**
 * Certification: the attestations that source replicas sign, and the certificates formed once
 * enough stake has signed ([CERT-1] to [CERT-3]).
 */
@NullMarked
package dev.mallard.certify;

import org.jspecify.annotations.NullMarked;
