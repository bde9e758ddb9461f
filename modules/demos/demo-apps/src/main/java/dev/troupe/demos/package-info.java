/**
 * The demo applications. Each subpackage registers its roles and endpoints with a node, as a {@link
 * dev.troupe.node.Application}.
 *
 * <p>Their stored and remote classes are in {@code dev.troupe.node.accounts}, {@code mailing} and
 * {@code orders}, also in this module. Those packages cannot be renamed, because journals and
 * remote messages contain their class names.
 *
 * <p>There are two shops. That of {@code blackfriday} uses the extensions. The following parts use
 * the actor protocols instead, because they need something that the extensions lack:
 *
 * <ul>
 *   <li>the other shop: choreography, and sagas across local journals;
 *   <li>its payments view: a local database that moves with its service;
 *   <li>invoicing: members beyond the initial voters;
 *   <li>mailing and the registers: their binary log formats, and the registers' sessions and read
 *       modes;
 *   <li>the agreed ring: nodes that join and leave.
 * </ul>
 */
package dev.troupe.demos;
