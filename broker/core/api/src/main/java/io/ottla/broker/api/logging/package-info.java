/** The log levels of this process, which clients can read and change, and foreign text in log lines. */
package io.ottla.broker.api.logging;
