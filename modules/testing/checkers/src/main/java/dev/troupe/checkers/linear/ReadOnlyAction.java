package dev.troupe.checkers.linear;

/** An action that never changes the state, so that the search may take it eagerly. */
interface ReadOnlyAction<S> extends Action<S> {

  @Override
  default boolean eager() {
    return true;
  }
}
