package dev.troupe.scenarios.sagas;

import dev.troupe.scenarios.stage.ClientContext;

/**
 * The clients of a shop whose services fail over. They start when all services are available, and
 * switch to another node after a request without a response.
 */
final class MovingClients extends OrderingClients {

  private final ShopReader reader;

  MovingClients(ClientContext context) {
    this(context, new ShopReader(context));
  }

  private MovingClients(ClientContext context, ShopReader reader) {
    super(context, reader);
    this.reader = reader;
    callers().forEach(caller -> caller.wander(context.world().nodes()));
  }

  @Override
  public boolean ready() {
    return reader.isOpen();
  }
}
