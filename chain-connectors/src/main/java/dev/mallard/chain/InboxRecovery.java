package dev.mallard.chain;

/**
 * How an Inbox's administrator has intervened in an incoming stream ([EPOCH-9]).
 *
 * @param replacements completed replacements of the source's validator set; one that still rewinds
 *     the Inbox does not count
 * @param anchorCount entries that the last rewind kept
 * @param voidUntil the Inbox's highest count before any rewind; 0 if there was none
 */
public record InboxRecovery(long replacements, long anchorCount, long voidUntil) {
  /** Of an Inbox that has had no replacement, or does not count them. */
  public static final InboxRecovery NONE = new InboxRecovery(0, 0, 0);

  /** Whether any replacement has rewound the Inbox. */
  public boolean hasRewound() {
    return voidUntil > 0;
  }
}
