/** The port of the REST proxy: its routes, and the checks that each request has to pass. */
package io.ottla.broker.rest.http;
