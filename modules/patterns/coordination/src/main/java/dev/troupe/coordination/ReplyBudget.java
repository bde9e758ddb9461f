package dev.troupe.coordination;

import org.apiguardian.api.API;

/**
 * Decides how many items go into one reply, so that it fits a remoting frame. The first item always
 * does, because it arrived in one command.
 */
@API(status = API.Status.INTERNAL)
public final class ReplyBudget {

  private static final int MAX_BYTES = 120 * 1024;

  /** A page ends with the item that takes it past this many characters. */
  private static final int PAGE_CHARACTERS = 50_000;

  /** The field names and numbers of an item. */
  private static final int ITEM_BYTES = 64;

  private long bytes;
  private long characters;

  /** Adds an item with these strings if it fits, and returns whether it does. */
  public boolean add(String... texts) {
    long needed = ITEM_BYTES + Sizes.of(texts);
    if (bytes > 0 && bytes + needed > MAX_BYTES) {
      return false;
    }
    bytes += needed;

    return true;
  }

  /** Like {@link #add}, but stops earlier, for a reply whose remainder the caller can request. */
  public boolean addToPage(String... texts) {
    if (characters > PAGE_CHARACTERS || !add(texts)) {
      return false;
    }
    for (String text : texts) {
      characters += text.length();
    }
    return true;
  }
}
