/**
 * The one codec for the application's records: the states, requests and replies of state machines,
 * the data of sagas, the states of participants, jobs and values.
 *
 * <p>{@link dev.troupe.core.codec.Codec} writes JSON with the application's Jackson setup, and
 * rejects a value that does not read back as it is. Each value carries its version, to which {@link
 * dev.troupe.core.codec.Migrations} apply. When it reads, it compares the JSON with what this build
 * made of it, so that {@link dev.troupe.core.codec.Decoded} can keep or refuse what another build
 * wrote.
 *
 * <p>The mapper is Pekko's {@code jackson-json}, with the application's modules and annotations.
 * That is Jackson 2, from 2.19 on. Where Jackson would lose data silently, the codec <i>stops</i>
 * the read: the application's code is not called, and the stored value stays as it is.
 *
 * <p><b>A value must read back as it was written.</b> Otherwise the write is rejected, with the
 * field's name. For example, an empty string under {@code JsonInclude(NON_EMPTY)} would come back
 * as null. Fields that Jackson ignores are not compared. Outside a state machine, neither is what a
 * field's {@code JsonFormat} leaves out. The result of a helper method such as {@code isFree()} is
 * stored only with {@code JsonProperty}. A read-only field is rejected if it is a number or would
 * come back with a default. Any other comes back as null, with the warning {@code field-not-read}.
 *
 * <p><b>The result of a successful call is stored anyway</b>, as long as it can be read at all,
 * because the call has had its effect. That covers a step's result, the list of a {@code forEach},
 * and a state machine's reply. If the copy differs, the node logs {@code result-differs}, and later
 * steps get the copy.
 *
 * <p><b>A missing field is empty.</b> Directly in the state of a state machine or participant, it
 * gets its value from the initial state. Elsewhere an {@code Optional} or a collection in a record
 * is empty, any other object is null, and a primitive stops the read.
 *
 * <p><b>A renamed number gets no default.</b> If a value has an unknown field with a number, and
 * lacks a field that would get a default number, the read stops. The same holds for maps and lists
 * of numbers. A {@code Long}, a {@code BigDecimal} or a record without a default reads as null,
 * with the warning {@code number-missing} and a notice in the status. An update keeps the old
 * number under its old name, so a migration can still use it. Removing one number and later adding
 * another looks like a renaming, so name each removed field in {@code JsonIgnoreProperties}. That
 * also continues a read that has stopped. No other renaming is detected at run time.
 *
 * <p><b>An unknown field is kept</b> when a value is updated. That includes nested records, as long
 * as the update leaves them unchanged. Replacing a nested record that has an unknown field stops
 * the update, because the field may not belong to the new record. Jobs and sagas act on their data
 * instead, so they wait for a node that knows a filled field, unless the class has {@code
 * JsonIgnoreProperties(ignoreUnknown = true)}. A step stops for a signal or a result only when it
 * reads that value.
 *
 * <p><b>A new type must not change a stored value.</b> {@code "007"} is not read as a {@code long},
 * nor 09:30 on some day as a {@code LocalDate}. Widening an {@code int} to a {@code long} is fine.
 * A migration may leave a conversion to Jackson if that loses nothing, as with {@code "42"} or
 * midnight, also in a collection. A number that would become a date after the year 9999 stops the
 * read, as epoch milliseconds do in an {@code Instant}.
 *
 * <p><b>Values without a version</b> come from Troupe 0.4 or from an untyped client. If it is
 * unclear whether one needs a migration, an error asks you to state its version in {@code
 * troupe.codec.unmarked-versions}.
 *
 * <p><b>Migrations of a nested class</b> are not applied. If {@code Price} changes from euros to
 * cents, the 5 euros inside a stored {@code Cart} are read as 5 cents. While {@code Cart} has no
 * migration, the node logs {@code nested-migration}. If no stored cart has the older form, register
 * a migration for {@code Cart} whose current version is 1, which ends the warning.
 *
 * <p><b>Migrations of a binding.</b> Troupe 0.5 ignored sections such as {@code
 * jackson-json.migrations}, and marked every value as version 1, even if it had the migrated form.
 * So a migration that is only in such a section is not applied, and the node logs {@code
 * migration-not-applied}. To apply it, keep it there, and set {@code unmarked-versions} to the
 * version that the class had when Troupe stored it. Do so before the release takes traffic: a value
 * that was read unmigrated and written back is never migrated. A migration in the common section
 * takes precedence, with the warning {@code migrations-differ} if {@code jackson-json} names
 * another.
 *
 * <p><b>Dates.</b> Store a day as a {@code LocalDate}. Of a {@code java.sql.Date}, the codec stores
 * the day in the JVM's time zone, and a node in any zone reads the same day. East of UTC the copy
 * is at midnight in UTC, so a date from JDBC does not read back equal there. West of UTC the day
 * can still move if the field has a {@code JsonFormat}, is declared as {@code java.util.Date}, or
 * is read by Troupe 0.6.
 *
 * <p><b>Plain JSON.</b> A value in an outbox, and one that is declared as {@code JsonNode} or as a
 * class of the JDK, has no versions or migrations. Jackson's own conversions apply, so a decimal in
 * a map comes back as a {@code Double}. A tree of Jackson 3 is accepted only inside a {@code Map}
 * or {@code List} payload. Elsewhere, store its {@code toString()}; as a step's result, it parks
 * the saga.
 */
package dev.troupe.core.codec;
