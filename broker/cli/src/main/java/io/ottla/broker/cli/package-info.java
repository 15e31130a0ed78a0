/**
 * The program {@code ottla}: its command line, its log lines on standard output, and its signals. Start with
 * {@link io.ottla.broker.cli.Main}. The broker itself is {@link io.ottla.broker.Ottla}, which needs nothing of this
 * package.
 *
 * <p>The launcher {@code bin/ottla} runs with dash, and reads only those arguments that choose the jars. The general
 * help and the scripts for completion are fixed texts in {@code bin/launcher}, so they need neither Java nor a build.
 */
package io.ottla.broker.cli;
