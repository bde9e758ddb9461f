/**
 * Bearer tokens (RFC 6750) with the roles read, write and admin. The node's HTTP API, the
 * management routes and the command line share this code. It does not depend on an HTTP library.
 */
package dev.troupe.core.access;
