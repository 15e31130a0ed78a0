/**
 * The audit log's lines about changes. The node that decides a change writes its line, so a forwarded or repeated
 * request still gives only one.
 *
 * <pre>
 *   active controller   AuditedController ─► MetadataLines    from the records of the decision, after their commit
 *   group coordinator   GroupLines                            offsets, and deleted groups
 *   the asked broker    FirstUseLines                         topics that are made on first use
 *   any node            Actor.did                             deleted records, and the levels of loggers
 * </pre>
 */
package io.ottla.broker.security.audit;
