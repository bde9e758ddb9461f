package dev.troupe.membership.gossip;

import com.fasterxml.jackson.annotation.JsonFormat;

/**
 * The digest of the members whose id hashes share a prefix. Two nodes with the same fingerprint
 * have the same entries in the range.
 *
 * @param depth the length of the prefix in groups of four bits; 0 covers all members
 * @param prefix the prefix
 * @param size the number of members in the range
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record Range(int depth, long prefix, int size, long fingerprint) {}
