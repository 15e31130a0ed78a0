/**
 * Reads and writes text: the lines of settings files, Base64, clients' regular expressions, and users' text in
 * log lines.
 */
package io.ottla.broker.text;
