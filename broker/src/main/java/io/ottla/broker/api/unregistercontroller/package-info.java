/** UnregisterController: an operator removes a stopped controller from the metadata. */
package io.ottla.broker.api.unregistercontroller;
