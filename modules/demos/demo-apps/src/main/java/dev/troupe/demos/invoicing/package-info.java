/**
 * The roles and endpoints of the invoice demo. Its actors are in {@link dev.troupe.node.invoicing}.
 */
package dev.troupe.demos.invoicing;
