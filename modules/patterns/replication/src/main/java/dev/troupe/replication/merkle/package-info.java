/**
 * <b>Merkle Tree.</b>
 *
 * <p><b>Problem.</b> Two replicas have a million keys each. Sending all of them to check whether
 * they are equal costs as much as copying them.
 *
 * <p><b>Guarantees.</b> If two trees have the same hash at a node, they have the same keys and
 * states below it. A comparison therefore descends only where they differ. Changing a key costs one
 * path. The shape of the tree depends only on the keys, not on their order of arrival.
 *
 * <p><b>Structure.</b> A key's path is its SHA-256, one hexadecimal digit per level, cut off at the
 * shortest prefix that no other key shares. The hashes of branches are computed on demand.
 *
 * <p><b>Not guaranteed.</b> The tree does not detect bit rot. It hashes only what it is given.
 *
 * <p><b>Used by</b> {@code dev.troupe.replication.antientropy}.
 *
 * <p><b>Sources.</b> Merkle, <i>A digital signature based on a conventional encryption
 * function</i>, CRYPTO 1987; DeCandia et al., <i>Dynamo</i>, SOSP 2007, §4.7.
 */
package dev.troupe.replication.merkle;
