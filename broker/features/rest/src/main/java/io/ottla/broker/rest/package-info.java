/** Takes records over HTTP, in the forms of Confluent's REST proxy. */
package io.ottla.broker.rest;
