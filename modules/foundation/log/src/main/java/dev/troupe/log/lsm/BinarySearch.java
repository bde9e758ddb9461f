package dev.troupe.log.lsm;

import java.util.function.IntPredicate;
import org.apiguardian.api.API;

/** Searches sorted items that are not in a list or an array of their own. */
@API(status = API.Status.INTERNAL)
public final class BinarySearch {
  private BinarySearch() {}

  /**
   * Returns the last index below {@code size} that matches. The matches must precede all others.
   *
   * @param first is not tested, and is the result if no later index matches
   */
  public static int last(int first, int size, IntPredicate matches) {
    int low = first;
    int high = size - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (matches.test(middle)) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }
}
