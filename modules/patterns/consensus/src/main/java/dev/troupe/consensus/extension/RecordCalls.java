package dev.troupe.consensus.extension;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.state.Ask;
import dev.troupe.core.Bytes;
import dev.troupe.text.Texts;
import java.util.Optional;

/** The messages between a {@link RecordMachine} and the voters. Their names are stored. */
final class RecordCalls {
  private RecordCalls() {}

  /** A command, by the simple name of its class. It never enters the log. */
  record Submit(String name, String json, Optional<String> key) implements Ask.Change<Answer> {
    @Override
    public int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_3;
    }
  }

  record Query(String name, String json) implements Ask<Answer> {}

  /**
   * @param text the reply as JSON, or the reason
   */
  record Answer(Kind kind, String text) {
    static Answer failure(Kind kind, String reason) {
      // An exception's message may have unpaired surrogates, which cannot be encoded.
      return new Answer(kind, Bytes.of(Texts.cut(reason, 1_000)).text());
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
