/** Measures produce over HTTP. */
package io.ottla.bench.rest;
