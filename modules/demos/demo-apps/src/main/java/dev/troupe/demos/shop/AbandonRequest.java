package dev.troupe.demos.shop;

import dev.troupe.management.api.BadRequest;

/**
 * The body of {@code POST /sagas/ID/abandon}.
 *
 * @param by the operator's name; at most 64 characters
 * @param reason what was repaired by hand; at most 500 characters
 */
public record AbandonRequest(String by, String reason) {

  /**
   * @throws BadRequest naming the invalid field
   */
  AbandonRequest checked() {
    ResumeRequest.text("by", by, 64, "give the operator's name");
    ResumeRequest.text("reason", reason, 500, "describe what was repaired by hand");
    return this;
  }
}
