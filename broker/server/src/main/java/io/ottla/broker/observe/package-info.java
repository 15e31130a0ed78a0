/** What people and scrapers see of a node: the console, the metrics, its health and its log levels. */
package io.ottla.broker.observe;
