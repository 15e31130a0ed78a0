/**
 * Sends large record data from segment files to a socket: straight from the page cache, or piece by piece where it has
 * to be encrypted.
 */
package io.ottla.broker.net.slice;
