package dev.troupe.node.endpoints;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.consensus.paxos.Paxos;
import dev.troupe.consensus.paxos.Paxos.Chosen;
import dev.troupe.consensus.paxos.Paxos.Overloaded;
import dev.troupe.consensus.paxos.Paxos.Unknown;
import dev.troupe.core.node.NodeContext;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints.BodyLimit;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.ActorClient;
import dev.troupe.management.endpoints.LocalActor;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints for Paxos decrees, which choose one permanent value per name. */
public final class DecreeEndpoints {

  record ChosenBody(String decree, String value) {}

  record StatusBody(
      String node,
      String decree,
      String phase,
      @JsonInclude Optional<String> promised,
      @JsonInclude Optional<AcceptedBody> accepted,
      @JsonInclude Optional<String> chosen) {}

  record AcceptedBody(String ballot, String value) {}

  static final List<Endpoint<DecreeEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get(
              ChosenBody.class,
              "/decrees/{name}",
              (endpoints, params) -> endpoints.find(params.part("name"))),
          Endpoint.idempotent(
              Endpoint.put(
                  ChosenBody.class,
                  "/decrees/{name}",
                  Proposal.class,
                  (endpoints, params, proposal) ->
                      endpoints.propose(params.part("name"), proposal))),
          Endpoint.get(
              StatusBody.class,
              "/decrees/{name}/status",
              (endpoints, params) -> endpoints.status(params.part("name"))));

  static final BodyLimit LIMIT = BodyLimit.ofTexts(65_536, "a value has at most 65,536 characters");

  /** Lets the reply to Paxos's own timeout arrive first. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final LocalActor<Paxos.Command> paxos;

  /**
   * @param system this node's actor system
   * @param timeout the Paxos timeout; empty if this node does not run Paxos
   */
  public DecreeEndpoints(ActorSystem<?> system, NodeContext node, Optional<Duration> timeout) {
    String off = "this node takes no part in Paxos: ask one with the role decrees";
    this.paxos =
        new ActorClient(system, node, timeout.orElse(Duration.ZERO).plus(GRACE))
            .local(Paxos.KEY, "Paxos")
            .runningIf(timeout.isPresent(), 400, off);
  }

  /**
   * Returns 200 with the chosen value, which may be an earlier proposal. Returns 504 if no quorum
   * responded in time; this value may then still be chosen.
   *
   * @throws BadRequest if the request is invalid
   */
  public CompletionStage<Response> propose(String decree, Proposal proposal) {
    String value = proposal.value();
    if (value == null) {
      throw new BadRequest("value: a string is required");
    }
    return ask(
        replyTo -> new Paxos.Propose(decree, value, replyTo),
        Response.error(
            504,
            "no quorum answered in time: the value may yet be chosen; propose it again, or "
                + "read the decree"));
  }

  /**
   * Returns 200 with the chosen value, or 404 if no quorum reported one in time. Proposes nothing.
   *
   * @throws BadRequest if the request is invalid
   */
  public CompletionStage<Response> find(String decree) {
    return ask(
        replyTo -> new Paxos.Ask(decree, replyTo),
        Response.error(404, "no value is known to be chosen for " + decree));
  }

  private CompletionStage<Response> ask(
      Function<ActorRef<Paxos.Answer>, Paxos.Command> question, Response unknown) {
    return paxos
        .ask(question)
        .thenApply(
            reply ->
                switch (reply) {
                  case Chosen(var decree, var value) -> Response.ok(new ChosenBody(decree, value));
                  case Unknown none -> unknown;
                  case Overloaded full ->
                      Response.error(
                          429,
                          "too many requests are in flight on this node: nothing was done, try later");
                });
  }

  /** Returns this node's local state of the decree, for operators. */
  public CompletionStage<Response> status(String decree) {
    return paxos
        .<Paxos.Status>query(replyTo -> new Paxos.GetStatus(decree, replyTo))
        .thenApply(
            status ->
                Response.ok(
                    new StatusBody(
                        status.node().name(),
                        status.decree(),
                        status.phase().name().toLowerCase(Locale.ROOT),
                        status.promised().map(Object::toString),
                        status
                            .accepted()
                            .map(it -> new AcceptedBody(it.ballot().toString(), it.value())),
                        status.chosen())));
  }

  /** The body of {@code PUT /decrees/NAME}. */
  public record Proposal(String value) {}
}
