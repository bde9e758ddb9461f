package com.example;

import org.apache.pekko.persistence.AbstractPersistentActor;

/** The book of a {@link Diary}, written with Pekko's classic API. */
final class ClassicBook extends AbstractPersistentActor {
  private final String node;
  private final String mistake;
  private final Runnable onStored;

  ClassicBook(String node, String mistake, Runnable onStored) {
    this.node = node;
    this.mistake = mistake;
    this.onStored = onStored;
  }

  @Override
  public String persistenceId() {
    return node;
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder().match(Diary.Stored.class, this::replay).build();
  }

  private void replay(Diary.Stored entry) {
    if (mistake.equals("classic-replay")) {
      throw new IllegalStateException("cannot continue this book after " + entry);
    }
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder().match(Integer.class, this::write).build();
  }

  private void write(int turn) {
    Diary.Entry entry =
        mistake.equals("classic-event")
            ? new Diary.WithoutSerializer(turn)
            : new Diary.Stored(turn);
    persist(entry, _ -> onStored.run());
  }
}
