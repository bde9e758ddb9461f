/**
 * What all of Troupe's Pekko extensions share: the node's identity ({@link
 * dev.troupe.core.extension.Troupe}) and the exceptions with which their stages fail ({@link
 * dev.troupe.core.extension.TroupeException}).
 */
package dev.troupe.core.extension;
