/**
 * Checks if clients have the rights that they need, according to the cluster's access control lists (ACLs).
 *
 * <pre>
 *   dispatch.Dispatcher ──► AclAuthorizer ──► controller.access: the rules
 *                                 └─────────► AuditLog: what was refused, and why
 * </pre>
 *
 * <p>Without {@code authorizer.class.name}, every client may do everything.
 *
 * <p>A check looks up only those groups of a user that some ACL names. The caches of decisions have a SHA-256
 * fingerprint of the groups in their keys. So two tokens of one user share no decision unless their groups are the
 * same.
 */
package io.ottla.broker.security.acl;
