/**
 * The roles and endpoints of the shop demo. Its saga and services are in {@link
 * dev.troupe.node.orders}.
 */
package dev.troupe.demos.shop;
