/**
 * The rules for changes of offsets, which the console and the commands share. A {@link
 * io.ottla.broker.provision.offset.Reset} is planned first, and is stored only if its facts still hold.
 */
package io.ottla.broker.provision.offset;
