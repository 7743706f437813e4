package dev.mallard.chain;

/**
 * The validator set replacements and rewinds that an Inbox's administrator has applied to an
 * incoming stream ([EPOCH-9]).
 *
 * @param replacements the number of completed replacements of the source's validator set; a
 *     replacement does not count while its rewind is in progress
 * @param anchorCount the number of entries that the last rewind kept
 * @param voidUntil the highest entry count that the Inbox had at the start of any rewind; 0 if
 *     there was no rewind
 */
public record InboxRecovery(long replacements, long anchorCount, long voidUntil) {
  /**
   * The state of an Inbox that has had no replacement, or whose version does not record
   * replacements.
   */
  public static final InboxRecovery NONE = new InboxRecovery(0, 0, 0);

  /** Returns whether the Inbox was ever rewound as part of a validator set replacement. */
  public boolean hasRewound() {
    return voidUntil > 0;
  }

  /** Returns whether the last rewind has undone an entry with this index, which may be repeated. */
  public boolean mayRepeat(long index) {
    return anchorCount < index && index <= voidUntil;
  }
}
