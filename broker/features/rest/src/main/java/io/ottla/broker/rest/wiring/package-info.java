/** Plugs the REST proxy into a node. */
package io.ottla.broker.rest.wiring;
