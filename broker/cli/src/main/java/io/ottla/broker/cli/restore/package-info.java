/**
 * Brings topics back into a cluster. {@link io.ottla.broker.cli.restore.Restore} has the steps and their rules, and a
 * {@link io.ottla.broker.cli.restore.Source} has the data.
 *
 * <pre>
 *   step                  source "point": a backup       source "tier": the bucket of tiered storage
 *   ───────────────────   ────────────────────────────   ───────────────────────────────────────────
 *   plan the topics       new ids                        the old ids
 *   check for gaps
 *   create the topics     closed: producers retry        open at once
 *   fill the topics       sends the packs                the leaders continue after the segments
 *   restore the groups
 *   open the topics       promotes them
 * </pre>
 *
 * <p>A restore stores no progress and undoes nothing. Each step asks the cluster for what is missing, so the command can
 * be repeated after any interruption.
 */
package io.ottla.broker.cli.restore;
