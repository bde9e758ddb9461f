package dev.troupe.simulation.network;

import java.util.function.Consumer;
import org.apiguardian.api.API;

/** The sending side of a link. */
@API(status = API.Status.INTERNAL)
public interface Route extends Consumer<Packet> {

  /** Returns the number of buffered messages. */
  int waiting();

  /** Returns whether the link delivers messages now. */
  boolean isOpen();
}
