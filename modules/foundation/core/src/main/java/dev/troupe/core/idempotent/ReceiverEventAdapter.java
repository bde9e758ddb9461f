package dev.troupe.core.idempotent;

import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.EventSeq;

/** Applies the wrapped actor's event adapter to its own events, but not to cached replies. */
final class ReceiverEventAdapter extends EventAdapter<Object, Object> {

  private final EventAdapter<Object, Object> own;

  ReceiverEventAdapter(EventAdapter<Object, Object> own) {
    this.own = own;
  }

  @Override
  public Object toJournal(Object event) {
    return event instanceof FirstAnswer ? event : own.toJournal(event);
  }

  @Override
  public String manifest(Object event) {
    return event instanceof FirstAnswer ? "" : own.manifest(event);
  }

  @Override
  public EventSeq<Object> fromJournal(Object saved, String manifest) {
    return saved instanceof FirstAnswer ? EventSeq.single(saved) : own.fromJournal(saved, manifest);
  }
}
