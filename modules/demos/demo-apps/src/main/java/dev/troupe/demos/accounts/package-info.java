/**
 * The role and endpoints of the bank demo. The accounts are in {@link dev.troupe.node.accounts}.
 */
package dev.troupe.demos.accounts;
