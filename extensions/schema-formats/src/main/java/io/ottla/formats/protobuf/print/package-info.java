/**
 * Prints a descriptor as text, in Confluent's layout. The text depends on the descriptor alone. Messages keep their
 * order, since records name them by index.
 */
package io.ottla.formats.protobuf.print;
