/** Keeps deleted records for a while, and brings them back. */
package io.ottla.broker.bin;
