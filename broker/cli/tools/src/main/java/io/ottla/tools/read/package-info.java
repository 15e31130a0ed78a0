/**
 * {@code ottla read}: prints a part of topics, without a group.
 *
 * <pre>
 *  Selection ──► Bounds ──► LastRecords ──► Scan ──► Filter ──► Layout ──► Printer
 *  the options   offsets    with --last     polls    and Decoder  a line     a pipe or a terminal
 * </pre>
 *
 * <p>{@code KeyLookup} narrows the offsets for {@code --key}, and {@code LatestRecords} serves {@code --latest}.
 * {@code TimeOrder} merges the partitions where their order matters, and {@code Losses} warns of output that {@code
 * ottla write} would misread.
 */
package io.ottla.tools.read;
