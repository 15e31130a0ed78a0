/** This node and the controllers: its registration, its requests, and the messages of the quorum. */
package io.ottla.broker.control;
