/** The quota of IP addresses. It applies before a connection has a user or a client id, and may look up host names. */
package io.ottla.broker.net.dispatch.address;
