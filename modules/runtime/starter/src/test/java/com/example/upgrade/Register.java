package com.example.upgrade;

import dev.troupe.core.Wire;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** A sharded entity, whose events feed the outbox and the view. */
final class Register extends EventSourcedBehavior<Register.Request, Register.Added, Ids> {

  static final EntityTypeKey<Request> KEY = EntityTypeKey.create(Request.class, "register");
  static final String TAG = "added";

  record Request(Optional<String> add, ActorRef<Ids> replyTo) implements Wire {}

  record Added(String id) implements Wire {}

  Register(String name) {
    super(PersistenceId.of(KEY.name(), name));
  }

  @Override
  public Ids emptyState() {
    return Ids.NONE;
  }

  @Override
  public CommandHandler<Request, Added, Ids> commandHandler() {
    return (ids, request) ->
        Effect()
            .persist(request.add().map(Added::new).stream().toList())
            .thenReply(request.replyTo(), after -> after);
  }

  @Override
  public EventHandler<Ids, Added> eventHandler() {
    return (ids, added) -> ids.with(added.id());
  }

  @Override
  public Set<String> tagsFor(Added event) {
    return Set.of(TAG);
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(20, 2);
  }
}
