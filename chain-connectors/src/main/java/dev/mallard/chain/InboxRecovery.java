package dev.mallard.chain;

/**
 * The validator set replacements and rewinds that an Inbox's administrator has applied to an
 * incoming stream ([EPOCH-9]).
 *
 * @param replacements the number of completed replacements of the source's validator set; one whose
 *     rewind is still in progress does not count
 * @param anchorCount the number of entries that the last rewind kept
 * @param voidUntil the Inbox's highest entry count before any rewind; 0 if there was no rewind
 */
public record InboxRecovery(long replacements, long anchorCount, long voidUntil) {
  /** The state of an Inbox that has had no replacement, or does not count replacements. */
  public static final InboxRecovery NONE = new InboxRecovery(0, 0, 0);

  /** Returns whether any replacement has rewound the Inbox. */
  public boolean hasRewound() {
    return voidUntil > 0;
  }
}
