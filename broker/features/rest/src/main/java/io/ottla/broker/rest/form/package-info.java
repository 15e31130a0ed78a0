/** The JSON of requests and responses, as Confluent's REST proxy documents it. */
package io.ottla.broker.rest.form;
