package dev.troupe.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.japi.function.Procedure;
import org.junit.jupiter.api.Test;

@SuppressWarnings("FutureReturnValueIgnored") // That mistake is the subject.
class DroppedStageCheckTest {
  interface Client {
    CompletionStage<String> post();

    FutureTask<String> send();

    scala.concurrent.Future<String> ask();

    FutureTask<String> publish(String text, Consumer<Exception> callback);

    FutureTask<String> submit(Runnable task);

    String read();
  }

  private static Optional<String> dropped(Procedure<Client> function) {
    return DroppedStageCheck.droppedBy(function).map(it -> it.replaceAll(".*\\.", ""));
  }

  private static void postAndRead(Client client) {
    client.post();
    client.read();
  }

  @Test
  void findsTheStageOfALambda() {
    assertThat(dropped(it -> it.post())).contains("post");
    assertThat(dropped(it -> it.send())).contains("send");
    assertThat(dropped(it -> it.ask())).contains("ask");
    assertThat(dropped(it -> it.post().thenApply(String::length))).contains("thenApply");
    assertThat(dropped(it -> it.post().toCompletableFuture())).contains("toCompletableFuture");
    assertThat(dropped(it -> CompletableFuture.runAsync(it::read))).contains("runAsync");
  }

  @Test
  void findsTheStageOfAMethodReferenceOrAClass() {
    class Poster implements Procedure<Client> {
      @Override
      public void apply(Client client) throws Exception {
        client.post();
        client.send().get();
      }
    }

    assertThat(dropped(Client::post)).contains("post");
    assertThat(dropped(DroppedStageCheckTest::postAndRead)).contains("post");
    assertThat(dropped(new Poster())).contains("post");
  }

  @Test
  void awaitingOneStageDoesNotHideAnother() {
    Procedure<Client> derived =
        it -> {
          it.send().get();
          it.post().thenAccept(new StringBuilder()::append);
        };
    Procedure<Client> converted =
        it -> {
          it.post().toCompletableFuture();
          it.send().get();
        };
    Procedure<Client> started =
        it -> {
          it.send().get();
          CompletableFuture.runAsync(it::read);
        };

    assertThat(dropped(derived)).contains("thenAccept");
    assertThat(dropped(converted)).contains("toCompletableFuture");
    assertThat(dropped(started)).contains("runAsync");
  }

  @Test
  void acceptsAPlainFutureWhoseCallTakesACallback() {
    assertThat(dropped(it -> it.publish("text", failure -> {}))).isEmpty();
    assertThat(dropped(it -> it.submit(() -> {}))).contains("submit");
  }

  @Test
  void acceptsABranchOfAnAwaitedVariable() {
    Procedure<Client> branched =
        it -> {
          var reply = it.post();
          CompletableFuture.allOf(it.post().toCompletableFuture()).join();
          reply.thenApply(String::length).thenRun(it::read);
          reply.toCompletableFuture().get();
        };

    assertThat(dropped(branched)).isEmpty();
  }

  @Test
  void acceptsCodeThatAwaitsOrHandlesItsStage() {
    Procedure<Client> withTimeout =
        it -> {
          var reply = it.post().toCompletableFuture();
          reply.orTimeout(30, TimeUnit.SECONDS);
          reply.join();
        };

    assertThat(dropped(withTimeout)).isEmpty();
    assertThat(dropped(it -> it.post().exceptionally(failure -> "").thenRun(it::read))).isEmpty();
    assertThat(dropped(Client::read)).isEmpty();
    assertThat(dropped(it -> it.post().toCompletableFuture().get())).isEmpty();
    assertThat(dropped(it -> it.post().whenComplete((reply, failure) -> {}))).isEmpty();
    assertThat(dropped(it -> it.post().exceptionally(Throwable::getMessage))).isEmpty();
  }

  @Test
  void findsTheStageOfANestedLambda() {
    assertThat(dropped(it -> it.post().thenAccept(reply -> it.send()).toCompletableFuture().get()))
        .contains("send");
    assertThat(dropped(it -> it.post().thenApply(reply -> it.send()).toCompletableFuture().get()))
        .contains("send");
    assertThat(
            dropped(
                it ->
                    it.post()
                        .thenApplyAsync(reply -> it.send(), Runnable::run)
                        .toCompletableFuture()
                        .get()))
        .contains("send");
    assertThat(dropped(it -> CompletableFuture.supplyAsync(() -> it.post()).get()))
        .contains("post");
    assertThat(
            dropped(
                it ->
                    it.post()
                        .thenApply(reply -> it.send())
                        .thenCompose(sent -> it.post())
                        .toCompletableFuture()
                        .get()))
        .contains("send");
    assertThat(dropped(it -> List.of(it).forEach(Client::post))).contains("post");
  }

  @Test
  void acceptsANestedLambdaWhoseStageIsAwaited() {
    Procedure<Client> fannedOut =
        it -> {
          var replies = Stream.of(it).map(client -> client.post().toCompletableFuture()).toList();
          replies.forEach(reply -> reply.orTimeout(30, TimeUnit.SECONDS));
          replies.forEach(CompletableFuture::join);
        };

    assertThat(dropped(fannedOut)).isEmpty();
    assertThat(
            dropped(
                it ->
                    it.post()
                        .exceptionallyCompose(failure -> it.post())
                        .toCompletableFuture()
                        .get()))
        .isEmpty();
    assertThat(dropped(it -> it.post().thenCompose(reply -> it.post()).toCompletableFuture().get()))
        .isEmpty();
  }

  @Test
  void findsTheStageOfAHelper() {
    class Payments {
      void pay(Client client, int retries) {
        if (retries > 0) {
          pay(client, retries - 1);
        }
        postAndRead(client);
      }
    }

    class Cards extends Payments {}

    assertThat(dropped(it -> new Cards().pay(it, 1))).contains("post");
  }
}
