package dev.troupe.consensus.extension;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.state.Ask;
import dev.troupe.core.Bytes;
import dev.troupe.core.codec.RequestDigest;
import dev.troupe.text.Texts;
import java.util.Optional;

/** The messages between a {@link RecordMachine} and the voters. Their names are stored. */
final class RecordCalls {
  private RecordCalls() {}

  /** A command, by the simple name of its class. It never enters the log. */
  record Submit(String name, String json, Optional<String> key, Optional<Fingerprint> fingerprint)
      implements Ask.Change<Answer> {
    @Override
    public int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_3;
    }

    /** Each class of command has its own keys. */
    Optional<String> qualifiedKey() {
      return key.map(it -> name + "/" + it);
    }
  }

  /**
   * Identifies a command.
   *
   * @param version with the hash, its {@code EarlierDigest}
   * @param digest version 0.5 ignores and omits it
   */
  record Fingerprint(
      int version,
      long hash,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<RequestDigest> digest) {
    Fingerprint withoutDigest() {
      return new Fingerprint(version, hash, Optional.empty());
    }

    boolean matches(Fingerprint other) {
      return digest
          .flatMap(it -> other.digest.map(it::matches))
          .orElse(version != other.version || hash == other.hash);
    }
  }

  record Query(String name, String json) implements Ask<Answer> {}

  /**
   * @param text the reply as JSON, or the reason
   * @param command what it answers, if that had an idempotency key. Earlier releases store none
   */
  record Answer(
      Kind kind,
      String text,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Fingerprint> command) {

    boolean isFor(Fingerprint other) {
      return command.stream().allMatch(other::matches);
    }

    static Answer failure(Kind kind, String reason) {
      // An exception's message may have unpaired surrogates, which cannot be encoded.
      return new Answer(kind, Bytes.of(Texts.cut(reason, 1_000)).text(), Optional.empty());
    }
  }

  enum Kind {
    VALUE,
    /** The application's code threw a {@code RejectedException}. */
    REFUSED,
    /** The code has a defect, or its result is too large or cannot be stored. */
    INVALID,
    /** It may succeed later, for example when a deploy is complete. */
    UNAVAILABLE
  }
}
