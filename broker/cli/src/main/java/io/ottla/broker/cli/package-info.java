/**
 * The program {@code ottla}: its command line, its log lines on standard output, and its signals. Start with
 * {@link io.ottla.broker.cli.Main}. The broker itself is {@link io.ottla.broker.Ottla}, which needs nothing of this
 * package.
 */
package io.ottla.broker.cli;
