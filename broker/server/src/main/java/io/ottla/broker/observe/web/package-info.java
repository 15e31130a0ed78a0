/**
 * What the HTTP servers of a node have in common: the metrics, the console, the schema registry and the control for
 * tests. Each has an {@link io.ottla.broker.observe.web.HttpListener}, and sends by {@link
 * io.ottla.broker.observe.web.Answers}. All but the metrics check the {@link io.ottla.broker.observe.web.KnownHosts}.
 * Routes, limits and the form of errors differ, and stay with each server.
 */
package io.ottla.broker.observe.web;
