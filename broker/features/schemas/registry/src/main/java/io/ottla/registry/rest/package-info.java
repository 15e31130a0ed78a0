/** Confluent's REST API as a function from a request and an image to an answer and records. {@link io.ottla.registry.rest.RestApi} has the routes. */
package io.ottla.registry.rest;
