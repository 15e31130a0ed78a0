/** The requests that nodes send to the active controller, and those that unregister nodes or change features. */
package io.ottla.broker.api.control;
