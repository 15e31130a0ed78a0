/** The facts that a broker tells about its mirrors, and the tagged field in which they travel. */
package io.ottla.broker.mirror.report;
