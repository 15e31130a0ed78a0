/**
 * Writes the folder of {@code ottla init}, which has all files of a secured cluster. A {@code Roster} lists the nodes,
 * {@code Templates} has the texts, and {@code Setup} puts them together with certificates and formatted log directories.
 * {@code ServiceOptions} makes each node's systemd unit.
 *
 * <p>A node's log directory comes formatted, as {@code EmptyData}, so a start never formats one, and
 * still refuses a disk that is not mounted.
 */
package io.ottla.broker.cli.init;
