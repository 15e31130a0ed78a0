/** The user behind each connection. A client with neither a login nor a certificate is anonymous. */
package io.ottla.broker.net.session;
