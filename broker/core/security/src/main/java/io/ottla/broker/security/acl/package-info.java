/**
 * Checks if clients have the rights that they need, according to the cluster's access control lists (ACLs).
 *
 * <pre>
 *   dispatch.Dispatcher ──► AclAuthorizer ──► controller.access: the rules
 *                                 └─────────► AuditLog: what was refused, and why
 * </pre>
 *
 * <p>Without {@code authorizer.class.name}, every client may do everything.
 */
package io.ottla.broker.security.acl;
