/**
 * Fetch: sends batches of records from the requested offsets on, as soon as there are enough or the time is up. A
 * response refers to slices of segment files. The network layer sends these slices from the page cache.
 */
package io.ottla.broker.api.fetch;
