/**
 * The work on a backup that needs no cluster. Deleted records leave it in three steps: {@code Repacking} drops them from
 * a new point, {@code Pruning} deletes the older points, and later the objects that no point names.
 *
 * <p>Once a day, a run merges the indexes, and rewrites the packs that are below 1 MiB, half deleted, or partly deleted
 * and 30 days old. An object that no point names is deleted only when it is over a day old. An unreadable point or
 * index stops that deletion.
 */
package io.ottla.broker.cli.backup.upkeep;
