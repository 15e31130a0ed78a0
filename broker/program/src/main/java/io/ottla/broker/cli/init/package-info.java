/**
 * Writes the folder of {@code ottla init}, which has all files of a secured cluster. A {@code Roster} lists the nodes,
 * {@code Templates} has the texts, and {@code Setup} puts them together with certificates and formatted data folders.
 *
 * <p>A node's data folder comes formatted, as {@code EmptyData}, so a start never formats one, and
 * still refuses a disk that is not mounted.
 */
package io.ottla.broker.cli.init;
