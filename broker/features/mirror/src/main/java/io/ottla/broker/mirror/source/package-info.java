/** The way to another cluster: its addresses, the user's choice of topics, and calls that wait for an answer. */
package io.ottla.broker.mirror.source;
