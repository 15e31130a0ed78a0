/**
 * A disk in memory for tests and simulations. On a simulated power failure, it may lose or tear each write that was
 * not forced. It can also fill up, fail and flip bits. All chance comes from one seed.
 *
 * <p>Tests of other modules get this package from the module's test jar.
 */
package io.ottla.storage.disk.sim;
