package dev.troupe.log.lsm;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Merges sorted sources. If several have a key, the newest wins. */
final class Merged extends Entries {

  private final List<Entries> sources;

  /** Whether each source has a current entry. */
  private final boolean[] has;

  /**
   * @param sources the newest first
   */
  Merged(List<Entries> sources) throws IOException {
    this.sources = sources;
    this.has = new boolean[sources.size()];
    for (int i = 0; i < has.length; i++) {
      has[i] = sources.get(i).next();
    }
  }

  @Override
  public boolean next() throws IOException {
    for (int i = 0; key() != null && i < has.length; i++) {
      if (has[i] && Arrays.equals(sources.get(i).key(), key())) {
        has[i] = sources.get(i).next();
      }
    }
    Entries at = null;
    for (int i = 0; i < has.length; i++) {
      if (has[i] && (at == null || Arrays.compareUnsigned(sources.get(i).key(), at.key()) < 0)) {
        at = sources.get(i);
      }
    }
    return at != null && moveTo(at.key(), at.value());
  }
}
