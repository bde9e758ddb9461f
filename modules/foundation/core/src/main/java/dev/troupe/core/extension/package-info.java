/**
 * What all of Troupe's Pekko extensions share: the node's identity ({@link
 * dev.troupe.core.extension.Troupe}) and the exceptions with which their stages fail ({@link
 * dev.troupe.core.extension.TroupeException}). Work that fails is retried by a {@link
 * dev.troupe.core.extension.RetryPolicy}, and then kept in {@link
 * dev.troupe.core.extension.DeadLetters}.
 */
package dev.troupe.core.extension;
