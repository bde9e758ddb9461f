package dev.troupe.membership.gossip;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.troupe.text.Texts;
import java.util.List;

/**
 * The metadata that a member gossips about itself. Keep it small, because every update carries it.
 *
 * @param roles the member's roles
 * @param release the version of its software
 * @param load its load, in percent
 * @param properties application-defined properties
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record Profile(List<String> roles, String release, int load, List<Property> properties) {

  /** The empty profile. */
  public static final Profile BLANK = new Profile(List.of(), "", 0, List.of());

  /** A name and its value. */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  public record Property(String key, String value) {

    /**
     * @throws IllegalArgumentException if a string contains an unpaired surrogate
     */
    public Property {
      Texts.whole("a property's name", key);
      Texts.whole(key, value);
    }
  }

  /**
   * @throws IllegalArgumentException if a string contains an unpaired surrogate
   */
  public Profile {
    roles = List.copyOf(roles);
    roles.forEach(role -> Texts.whole("role", role));
    Texts.whole("release", release);
    properties = List.copyOf(properties);
  }

  public Profile withLoad(int percent) {
    return new Profile(roles, release, percent, properties);
  }
}
