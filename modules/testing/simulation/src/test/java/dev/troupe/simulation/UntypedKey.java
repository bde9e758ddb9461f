package dev.troupe.simulation;

import dev.troupe.core.node.ProtocolKey;

/** The key under which untyped test actors are found. */
final class UntypedKey {
  static final ProtocolKey<Object> KEY = new ProtocolKey<>("strays", Object.class);

  private UntypedKey() {}
}
