/**
 * The changes that a user can make in the console: of topics, the bin, settings, groups, schemas, ACLs, users and quotas.
 *
 * <pre>
 *   POST        a wish   ──► Action.preview ──► a plan, which the page shows
 *   POST ?apply the plan ──► Action.apply   ──► refused if the facts behind the plan have changed
 * </pre>
 *
 * <p>The console keeps nothing between the two steps. A plan needs no signature: the brokers get the same requests as
 * from an admin client of this user, and check the user's rights.
 *
 * <p>A reset of offsets stores exactly the preview's offsets, so a reset to the end skips no record that arrived later.
 * An undelete is planned again at its confirmation, and is refused unless the two plans are equal. A purge is refused
 * if its entry has gained records.
 */
package io.ottla.broker.console.action;
