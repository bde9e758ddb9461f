/**
 * The demo applications. Each subpackage registers its roles and endpoints with a node, as a {@link
 * dev.troupe.node.Application}.
 *
 * <p>Their stored and remote classes are in {@code dev.troupe.node.accounts}, {@code mailing} and
 * {@code orders}, also in this module. Those packages cannot be renamed, because journals and
 * remote messages contain their class names.
 */
package dev.troupe.demos;
