package dev.troupe.checkers.linear;

import dev.troupe.checkers.form.Keys;
import dev.troupe.checkers.history.Call;

/**
 * A call to one of several independent objects.
 *
 * @param key the object's name; {@code ""} if there is only one
 * @param recorded the call as it is in the history
 * @param bare the call without its key
 */
record KeyedCall(String key, Call recorded, Call bare) {
  static KeyedCall of(String key, Call recorded) {
    return new KeyedCall(key, recorded, Keys.takenOff(key, recorded));
  }
}
