/** The parts of a request to the console, and its refusal. */
package io.ottla.broker.console.request;
