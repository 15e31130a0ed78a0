/**
 * Reads and writes text: the lines of settings files, Base64, clients' regular expressions, misspelt names, times,
 * sizes, and users' text in log lines.
 */
package io.ottla.broker.text;
